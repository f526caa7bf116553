package io.setkeeper.operations.security.user;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link UserPasswordProcedure}. */
public enum UserPasswordReason implements StepReason.Code {
  NONE_DECLARED(""),
  NOT_DECLARED("user secrets"),
  AMBIGUOUS("user secrets"),
  BAD_SECRET("fault remedy"),
  PAUSED(""),
  NO_PRIMARY("why"),
  BAD_PASSWORD(""),
  OTHER_PASSWORD("secret"),
  BY_HAND("next secret"),
  BEGUN("user"),
  SWITCH("user secret"),
  DROP("users"),
  TIDY(""),
  SHORT_CONNECTIONS(""),
  SWITCHED("user secret"),
  ORDERED("users"),
  ORDERS_REMOVED(""),
  MARK_REMOVED("secret"),
  BOTH_WORK("connection user former"),
  MOVE_CLIENTS("secret"),
  UPDATE_MANIFEST("secret user command"),
  FINISHED("secret user");

  private final String facts;

  UserPasswordReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
