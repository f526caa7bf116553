package io.setkeeper.operations.restore;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link Restore}. */
public enum RestoreReason implements StepReason.Code {
  NO_BACKUPS(""),
  ALREADY_RESTORED("copy"),
  ALREADY_OPEN("copy"),
  OUTSIDE_WINDOWS("time windows"),
  SHARED_VOLUME(""),
  SHARDED_ROLE("role"),
  SHARDED_DATA(""),
  OUTSIDE_CLUSTER("problem windows"),
  UNSAFE_SECOND("cause"),
  LATEST_UNKNOWN("sets"),
  CONFIG_SHARD(""),
  NO_ROLE(""),
  OLD_BACKUP_IMAGE(""),
  OLD_ADDRESS("object copy"),
  HIDDEN_CONFIG_DB("routers"),
  OPTION_NOT_ADDED("option name"),
  PARTS_LEFT("copy cluster objects"),
  CLOUD_IDENTITY("account"),
  NO_FILE("file variable source"),
  NO_ACCOUNT("account copy"),
  NAMES_TAKEN("copy objects"),
  OTHER_SERVICE("copy service"),
  SHARED_LABELS("copy other"),
  YOUNG_SET("problem choice"),
  NEWEST_SET("note"),
  OTHER_DATA("copy pod"),
  SCALED_TO_ZERO("replicas"),
  CREDENTIALS_STAY("copy secret"),
  STOPPED(""),
  NAMESPACE_KEPT("copy"),
  NAMESPACE_ENDING("copy"),
  ARCHIVE_PENDING(""),
  NAMESPACE_CREATED("copy"),
  OBJECTS_CREATED("report"),
  UNSCHEDULED("cause"),
  NO_POD(""),
  NO_NODE(""),
  CONTAINER_WAITS("container"),
  CONTAINER_RUNS("container"),
  FAILED("cause"),
  OTHER_RELEASE("cause release"),
  CONTAINER_ENDED("container exitCode reason"),
  CONTAINER_CANT_START("container reason message");

  private final String facts;

  RestoreReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
