package io.setkeeper.operations.standby;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link StandbyProcedure}. */
public enum StandbyReason implements StepReason.Code {
  SHARDED("cluster"),
  NO_STANDBY(""),
  MIGRATING(""),
  WAS_REMOVED(""),
  FENCED(""),
  ALREADY_ACTIVE("standby command"),
  STANDBY_MISSING(""),
  NO_MEMBER("why"),
  NOT_CONFIRMED("command"),
  SIDECAR_REFUSES("pod decision reason"),
  PROGRESS("decision"),
  COMPLETE(""),
  RUN_AGAIN(""),
  STILL_REQUESTED("annotation"),
  CONNECTION_SECRETS("secrets"),
  CONNECTION_STRING(""),
  ANNOUNCE(""),
  SWITCH(""),
  REVERSE(""),
  DISCONNECTED(""),
  MEMBER_DOWN("pod member"),
  READING_USERS(""),
  USERS_DIFFER("secrets"),
  USER_ROTATING("secret"),
  PASSWORD_DIFFERS("object"),
  USERS_UNKNOWN("why"),
  CHECKING_CLIENTS(""),
  STREAMS_CONTINUE(""),
  OPLOG_WINDOW("window"),
  REVERSED(""),
  SWITCHED("connection"),
  CHECKING_OTHER_SITE(""),
  OTHER_SITE_ANSWERS("member"),
  NO_DATA(""),
  DATA_TIME("pod time age"),
  PODS_GIVEN_UP("pods"),
  STREAMS_BREAK(""),
  KEEP_OLD_SITE_OFF(""),
  PROMOTE_QUESTION(""),
  PROMOTE("pod"),
  FORCING(""),
  ELECTING(""),
  WRITABLE("pod"),
  GIVING_VOTES("voters members"),
  APPLYING_SETTINGS(""),
  APPLYING_USERS(""),
  PROMOTED("time connection backups"),
  CHECK_BACKUPS(""),
  NO_BACKUPS(""),
  HAD_MAJORITY("connection"),
  PODS_UNAVAILABLE("pods"),
  USER_PROBLEM("problem"),
  REMOVE("members"),
  REMOVE_SILENT("members"),
  FORGET(""),
  REMOVE_QUESTION("step"),
  SWITCHING(""),
  REMOVAL_NEEDS_PRIMARY(""),
  REMOVED_HERE("configMap pvcs"),
  REMOVED_THERE("");

  private final String facts;

  StandbyReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
