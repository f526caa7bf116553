package io.setkeeper.core.plan;

/** The reason codes of {@link Upgrade} and {@link Rollback}. */
public enum UpgradePlanReason implements StepReason.Code {
  RELEASE_UNKNOWN(""),
  NEWER_THAN_TARGET("release target"),
  SHARDED("instead"),
  ONE_RELEASE_AT_A_TIME(""),
  RAISE_THROUGH_MONGOS("how"),
  FEATURES_ORDERED("decision"),
  DELAYED_FEATURES("pod delay release"),
  FEATURES_UNKNOWN(""),
  NO_WAY_BACK("image features");

  private final String facts;

  UpgradePlanReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
