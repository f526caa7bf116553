package io.setkeeper.core.plan;

/** The reason codes of {@link Next}. */
public enum RollOutReason implements StepReason.Code {
  PODS_REPLACED("replaced pods"),
  SET_NOT_HEALTHY("obstacle"),
  POD_ENDING("pod"),
  POD_FAILS("cause");

  private final String facts;

  RollOutReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
