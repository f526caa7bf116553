package io.setkeeper.operations.migrate;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link MigrateProcedure}. */
public enum MigrateReason implements StepReason.Code {
  MEMBERS("source own primary"),
  REJOIN(""),
  ANNOUNCE(""),
  TAKE_OVER(""),
  HAND_BACK(""),
  LEAVE(""),
  REMOVE_SOURCE(""),
  CLEAN_UP(""),
  STEP("step"),
  ONE_ELECTION(""),
  RESUME_TOKENS("window"),
  TAGS_MISSING("tags"),
  WHEN_STEPS_BEGIN(""),
  WAITS("why"),
  SIDECAR("pod decision reason"),
  STILL_REQUESTED(""),
  SOURCE_NOT_PAUSED("name sourceNamespace"),
  NO_BACKUPS(""),
  NO_RESTORE_TEST(""),
  NOT_RESTORABLE(""),
  BACKUP_TROUBLE("trouble"),
  BACKUP_RUNNING("step"),
  REQUESTING_BACKUP(""),
  RESTORE_TEST_FAILED("fault"),
  CHECKING_CLIENTS(""),
  CLIENTS_WOULD_BREAK("from to clients"),
  CLIENTS_UNKNOWN("member why"),
  CLIENTS_OF_PRIMARY("clients"),
  STILL_CONNECTED("members clients"),
  TAKEN_OVER(""),
  CHANGE_CLIENTS("hosts"),
  FINISH_OR_BACK(""),
  HANDED_BACK(""),
  MIGRATE_OR_ABORT(""),
  LEFT("configMap"),
  FINISHED(""),
  UPDATE_MANIFESTS(""),
  POLICY_KEPT("policy"),
  REMOVE_OLD(""),
  ITEM("number what"),
  CHECK_SEEDS("hosts"),
  STOP_MACHINES(""),
  DELETE_DATA(""),
  COPY_SECRETS("sourceNamespace"),
  SCALE_DOWN("workloads sourceNamespace"),
  STAYS_PAUSED(""),
  PVC_IS_DELETED("claims"),
  UNINSTALL("release sourceNamespace helmOptions"),
  DELETE_OWNER("kind name sourceNamespace"),
  DELETE_WORKLOAD("workloads sourceNamespace"),
  DELETE_POLICIES("policies sourceNamespace"),
  DELETE_STATE("configMap sourceNamespace"),
  DELETE_PVCS("claims sourceNamespace");

  private final String facts;

  MigrateReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
