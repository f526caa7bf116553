package io.setkeeper.core.plan.spread;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link Spread}. */
public enum SpreadPlanReason implements StepReason.Code {
  BLOCKERS_STARTING(""),
  BLOCKER_FAILED("pod"),
  TRIALS_PENDING("pod"),
  VOTE_MOVING("pod"),
  POD_MOVING("pod"),
  NODE_SILENT("pod");

  private final String facts;

  SpreadPlanReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
