package io.setkeeper.restore.collection;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of a collection restore. */
public enum CollectionReason implements StepReason.Code {
  EXISTS("name other"),
  DATABASE_IN_USE("database names other"),
  UNAVAILABLE("database"),
  PART_OF_CLUSTER(""),
  OTHER_RESTORE("name command"),
  OLD_BACKUP_IMAGE(""),
  OTHER_DATA("selector"),
  REMOVED(""),
  NOT_REMOVED(""),
  STOPPED("cause"),
  STILL_RUNS("selector"),
  COPY("source target"),
  INSERT_MISSING("source target"),
  RESUME("worker"),
  REMOVE_WORKER(""),
  CHECKED_LATER(""),
  CHANGE_STREAMS(""),
  CREATED("objects"),
  RESUMING("worker"),
  CLEANING_UP(""),
  STARTING("pod"),
  PULL_FAILS("what"),
  WORKER_REMOVED(""),

  WOULD_ABORT("worker temporary"),
  ABORTING("temporary source"),
  ABORTED("worker temporary");

  private final String facts;

  CollectionReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
