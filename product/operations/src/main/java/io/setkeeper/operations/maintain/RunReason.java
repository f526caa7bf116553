package io.setkeeper.operations.maintain;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link MaintenanceRun}. */
public enum RunReason implements StepReason.Code {
  INVALID_POLICY("name error"),
  NO_MEASUREMENT("name"),
  NOT_SPREAD("point why"),
  RENEWED("until");

  private final String facts;

  RunReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
