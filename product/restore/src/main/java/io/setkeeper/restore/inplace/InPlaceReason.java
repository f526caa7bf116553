package io.setkeeper.restore.inplace;

import io.setkeeper.core.plan.StepReason;

/** The reasons of an in-place restore. */
public enum InPlaceReason implements StepReason.Code {
  PLAN_STAGE("time"),
  PLAN_STOP(""),
  PLAN_SWITCH("side"),
  PLAN_START(""),
  PLAN_DISCARD("claims"),
  LATEST("time"),
  IS_STAGING(""),
  IS_READY(""),
  IS_SWITCHING("side"),
  IS_SWITCHED("side"),
  STAGING("time"),
  LATER_SHARD("shard"),
  STAGING_CREATED("names"),
  STAGING_POD("pod what"),
  VERIFIED(""),
  STAGING_REMOVED(""),
  TEMPLATE_CHANGED("name side"),
  CONSEQUENCES("time"),
  QUESTION(""),
  NOT_CONFIRMED(""),
  VOLUMES_MOUNTED("pods"),
  SWITCHING("side"),
  RECORDED(""),
  RETAINED(""),
  FENCING(""),
  STOPPING("names"),
  PODS_TERMINATING("pods"),
  PVCS_TERMINATING("claims"),
  STOPPED(""),
  REPLACING_STATE(""),
  RESERVING(""),
  VOLUMES_PENDING("volumes"),
  RESERVED(""),
  BINDING(""),
  PVCS_PENDING("claims"),
  QUOTA("message"),
  WRONG_VOLUME("claim"),
  POLICIES_RESET(""),
  STARTING("names"),
  STARTED("side"),
  RAISING_EPOCH(""),
  RESTART_CLIENTS("why"),
  HEALTHY(""),
  ON_RESTORED("time claims"),
  ON_PREVIOUS("time claims"),
  RESUME_OR_BACK(""),
  VOLUMES_STAY("volumes"),
  DISCARDING(""),
  PVCS_DELETED("claims"),
  FINISHED("side"),
  NO_RESTORE(""),
  NO_TARGET(""),
  NO_WAY_BACK(""),
  NO_PERMISSION("permissions"),
  OTHER_STAGED("time"),
  OTHER_SWITCHED("time"),
  OTHER_OPERATION("operation"),
  OTHER_COMMAND(""),
  SHARDS_MISSING("shards"),
  PARTS_CHANGED("then now"),
  SWITCH_UNFINISHED(""),
  TOO_LATE_TO_ABORT(""),
  BEING_DISCARDED(""),
  NOT_HEALTHY("obstacle"),
  RESTORED_VOLUME_GONE("volume claim"),
  PREVIOUS_VOLUME_GONE("volume claim"),
  VOLUME_TERMINATING("volume claim"),
  POD_STUCK("pod node"),
  UNREADABLE("name"),
  UNMANAGED("obstacle"),
  VARIABLE_DIRECTORY("name"),
  OTHER_VOLUMES("name templates"),
  NO_PREVIOUS_VOLUMES(""),
  PREVIOUS_NOT_HEALTHY("obstacle"),
  OLD_IMAGE(""),
  OTHER_VERSION("version");

  private final String facts;

  InPlaceReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
