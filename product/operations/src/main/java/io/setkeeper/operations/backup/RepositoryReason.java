package io.setkeeper.operations.backup;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link RepositoryProcedure}. */
public enum RepositoryReason implements StepReason.Code {
  ROTATION(""),
  CHANGE(""),
  USE_SECRET("secret"),
  RESUMING(""),
  CREATE_SECRET("secret"),
  ADD_PASSWORD(""),
  REPLACE_PODS("purpose time"),
  TO_COPY("secret"),
  TO_BACK_UP("secret"),
  TO_USE_PASSWORD("secret"),
  CATCH_UP(""),
  KEEP_PASSWORD(""),
  REMOVE_PASSWORD(""),
  SAME_MASTER_KEY(""),
  SECOND_PAUSES("secret"),
  SECOND_REPLACED("secret"),
  SECRET_CREATED("secret save"),
  PASSWORD_ADDED(""),
  REPLACING("purpose"),
  PASSWORD_WRITTEN("secret file"),
  PASSWORD_REMOVED(""),
  LOCKED("address"),
  NO_ANSWER("why"),
  NOT_REPORTED(""),
  COPYING("count"),
  BEHIND(""),
  COPY_FAILS("why"),
  CAUGHT_UP(""),
  NOT_AWAITED(""),
  COPIES_TO("address"),
  BACKS_UP_TO("address"),
  ROTATED("save"),
  SAVE_PASSWORD("command"),
  UNUSED("secrets"),
  KEEP_SECRETS("secrets"),
  FORMER_STAYS("credentials address"),
  NOT_SAVED("print command"),
  CANT_BEGIN("obstacle"),
  NO_SECRET("secret"),
  NO_SECOND(""),
  NOT_IN_SECRET(""),
  NOT_A_PASSWORD("secret"),
  NOT_A_REPOSITORY("secret"),
  SAME_REPOSITORY("secret"),
  INVALID_SETTING("secret why"),
  OTHER_VARIABLES("names secret"),
  OTHER_SECRETS("name secrets"),
  STALE_PODS("secret"),
  UNFINISHED("command annotation"),
  SUPERSEDED(""),
  REQUEST_REFUSED(""),
  KEY_FAILED("why"),
  SHARED("why");

  private final String facts;

  RepositoryReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
