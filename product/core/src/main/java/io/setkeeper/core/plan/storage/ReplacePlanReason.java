package io.setkeeper.core.plan.storage;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link Replace}. */
public enum ReplacePlanReason implements StepReason.Code {
  NO_PRIMARY("pod"),
  PAUSED("pod"),
  NO_MEMBER("pod"),
  HAS_ARBITER("host"),
  OTHER_IS_REPLACED("other"),
  OTHER_SYNCS("other"),
  UNKNOWN_VOTER("host pod"),
  NO_MAJORITY("pod healthy needed"),
  STILL_RUNS("pod"),
  NOT_COMMITTED("pod"),
  OLD_POD_ENDING("pod"),
  OLD_PVC_ENDING("pod"),
  NEW_POD_STARTING("pod"),
  VOTE_RETURNING("pod");

  private final String facts;

  ReplacePlanReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
