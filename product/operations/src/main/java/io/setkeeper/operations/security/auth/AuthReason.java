package io.setkeeper.operations.security.auth;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link AuthOperation}. */
public enum AuthReason implements StepReason.Code {
  // What the operation finds, plans and does
  STATE("flags"),
  CREATE_SECRET("secret"),
  CREATE_USER("user"),
  REPLACE_PODS("flags time meaning"),
  REPLACE_ROUTERS("flags meaning"),
  STEPS_BEGIN_HEALTHY(""),
  SECRET_CREATED("secret"),
  USER_CREATED("user"),
  REPLACING("flags"),
  REPLACING_ROUTERS("flags"),
  NO_ANSWER(""),
  REACHED("flags meaning"),
  REQUIRE_NEXT(""),
  WAY_BACK(""),
  RUN_AGAIN_OR_RETURN("verb"),

  // The modes
  WITHOUT_KEY(""),
  WITH_TRANSITION(""),
  WITH_KEY(""),
  NOBODY_LOGS_IN(""),
  MEMBERS_LOG_IN(""),
  CLIENTS_LOG_IN(""),

  // What a person should know
  ROLES_COUNT(""),
  CONNECTED_USERS("users"),
  USER("user roles"),
  WRITES_DRAINED(""),
  SECONDARY_READS(""),
  ROUTERS_RESTART("time"),
  DOUBLES("cause"),
  OLD_RELEASE("release"),
  NO_HOOK(""),
  NO_SUCCESSOR(""),
  TAKEOVER(""),

  // What blocks the operation
  STAND_IN(""),
  OPTIONS_ELSEWHERE(""),
  NO_SECRET("secret"),
  NO_ENTRY("secret entry"),
  FAULTY_ENTRY("secret entry"),
  FAULTY_KEY("secret fault"),
  OTHER_KEY_IN_USE("secret"),
  USER_REFUSED("user cause"),
  CANT_BEGIN("obstacle"),

  // The obstacles of a step
  SHARDED(""),
  MEMBER_WITHOUT_POD("host"),
  REACHED_FROM_OUTSIDE(""),
  NAME_TAKEN("name"),
  CONTAINER_WITHOUT_CREDENTIALS("container"),
  USER_TAKEN("user"),
  USER_IS_NOT_ROOT("user"),
  OTHER_PASSWORD("user"),
  ANONYMOUS_SHELL("call container"),
  ANONYMOUS_CLIENTS("clients"),
  USER_WITHOUT_ROLES("user"),
  WOULD_SHUT_OUT("clients"),
  DOUBLES_NOT_ACCEPTED("risk");

  private final String facts;

  AuthReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
