package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link SideEffects}. */
public enum SideEffectReason implements StepReason.Code {
  PAST_DATA_LOST("pod delay"),
  DELAYED_NEEDS_OPLOG("pod delay"),
  USERS_LATE("pod delay"),
  MEMBER_LEAVES("member"),
  MEMBER_NOT_RESTORED("member"),
  DELAYED("name"),
  HIDDEN("name"),
  NON_VOTING("name"),
  ARBITER("name"),
  NO_ELECTABLE_MEMBER(""),
  MAJORITY_WRITES_WAIT(""),
  BASE_BACKUPS_END("remedy"),
  BACKUPS_NOT_RESTORED(""),
  STANDBY_BACKUPS_END(""),
  STANDBY_BEHIND(""),
  ACTIVE_SITE_STOPS(""),
  STANDBY_STOPS(""),
  STREAMS_ON_MEMBER("pods"),
  STREAMS_END(""),
  STREAMS_NOT_RESTORED(""),
  RETENTION_RESTARTS("pods retention"),
  RETENTION_FORGOTTEN("option"),
  OPLOG_TOO_LARGE("oplog volume setting");

  private final String facts;

  SideEffectReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
