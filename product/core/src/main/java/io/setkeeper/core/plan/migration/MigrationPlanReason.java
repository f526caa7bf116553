package io.setkeeper.core.plan.migration;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link Migration}. */
public enum MigrationPlanReason implements StepReason.Code {
  NOT_JOINING(""),
  STANDBY(""),
  NOT_TAKEN_OVER(""),
  IRREVERSIBLE(""),
  PAUSED(""),
  NO_PODS(""),
  UNREADABLE(""),
  SIDECARS_WORK(""),
  NOT_A_MEMBER("pod"),
  UNAVAILABLE("pod why"),
  NOT_SYNCED("pod state"),
  NO_PRIMARY("pod"),
  LAGS("pod limit"),
  NO_ROUTE("from to"),
  SOURCE_DOWN("pod member");

  private final String facts;

  MigrationPlanReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
