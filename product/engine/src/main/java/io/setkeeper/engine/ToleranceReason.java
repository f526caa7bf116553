package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link ToleranceNotes}. */
public enum ToleranceReason implements StepReason.Code {
  NOW("tolerance"),
  AFTERWARDS("tolerance"),
  UNTIL_SYNCED("pod tolerance"),
  DURING_EACH_SYNC("tolerance"),
  RESTORED("tolerance"),
  UNCHANGED(""),
  STOPPED(""),
  IN_SOURCE(""),
  WITHOUT_STANDBY(""),
  WITH_STANDBY(""),
  ADD_SPARE("more replicas"),
  ONE_VOTER(""),
  TWO_VOTERS(""),
  NO_SPARE_VOTER("voters"),
  TOLERATES("voters members"),
  WHEN_AVAILABLE("tolerance members"),
  ANY_PLACE("tolerance"),
  ZONES_UNKNOWN("tolerance pods"),
  PLACES_UNKNOWN("tolerance members"),
  SINGLE_POINT("tolerance cause"),
  SPREAD("tolerance name");

  private final String facts;

  ToleranceReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
