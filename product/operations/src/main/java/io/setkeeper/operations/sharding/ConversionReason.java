package io.setkeeper.operations.sharding;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of a conversion. */
public enum ConversionReason implements StepReason.Code {
  BEGIN(""),
  EXTEND_CERTIFICATE("secret"),
  CREATE_PARTS("servers routers"),
  GIVE_ROLE("flags time"),
  ADMIT(""),
  MOVE_USERS("folder"),
  WRITE_MANIFESTS("folder"),
  CLIENTS_STAY(""),
  NO_WAY_BACK(""),
  NO_DIRECT_DDL(""),
  AWAIT_AUTH(""),
  COMMAND_FAILS("cause"),
  RUN_AGAIN(""),
  CONVERTED(""),
  KEEP_MANIFESTS("folder"),
  REMOVE_USER_OBJECTS("secrets"),
  KEEP_PARTS("folder"),
  KEEP_CERTIFICATE("secret"),
  BACK_UP(""),
  MOVE_CLIENTS("uri"),
  RESTART_CLIENTS("secrets"),
  THEN_FINISH(""),
  IN_CLUSTER(""),
  ROLE_LOST(""),
  OTHER_ROUTERS("routers"),
  STAND_IN(""),
  CANT_REPLACE("obstacle"),
  HIDDEN_OPTIONS(""),
  OPERATOR("kind name"),
  KEPT_BY("tool"),
  OLD_RELEASE("release"),
  OTHER_RELEASE("release other image"),
  OLD_FEATURES("features release"),
  LONG_NAME("most"),
  RESERVED_NAME(""),
  HORIZONS(""),
  X509(""),
  NO_SIDECAR_USER(""),
  INIT_DATA("cause"),
  ARBITERS("hosts"),
  FOREIGN_MEMBERS("hosts"),
  USER_PROBLEMS("problems"),
  USERS_UNREADABLE(""),
  CUSTOM_WRITE_MODE("mode"),
  OTHER_OPERATION("operation"),
  MANAGED_CERTIFICATE("secret names certificate"),
  FOREIGN_CERTIFICATE("secret names"),
  NO_CA("secret"),
  NAMES_TAKEN("objects"),
  WIDE_SERVICES("services"),
  FILE_EXISTS("file"),
  NOT_WRITABLE("folder"),
  NOT_CONVERTED(""),
  CONFIG_SERVERS(""),
  NOT_HEALTHY("cause"),
  REGISTER("database"),
  ALLOW_SHARDS(""),
  NO_DIRECT_CLIENTS(""),
  ONLY_CONNECTED(""),
  ONLY_ON_SHARD("principals"),
  FORMER_USERS(""),
  FINISHED("cluster"),
  IN_PROGRESS(""),
  PHASE_PARTS(""),
  PHASE_CLIENTS("");

  private final String facts;

  ConversionReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
