package io.setkeeper.core.plan.sharding;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link Conversion}, {@link ConversionEnd} and {@link Drain}. */
public enum ShardPlanReason implements StepReason.Code {
  AWAIT_PARTS("cause"),
  AWAIT_ADDITION("cause"),
  AWAIT_USERS("cause"),
  DIRECT_CLIENTS("clients"),
  CLIENTS_UNKNOWN("members"),
  CLUSTER_UNKNOWN("cause"),
  REMOVAL_UNKNOWN("cause"),
  NO_SHARD("cause"),
  CANT_DRAIN("cause"),
  HELD("operation"),
  PAUSED("name"),
  REMOVAL_HELD(""),
  STUCK("cause"),
  DRAIN_STEP("left what"),
  DRAIN_WAITS("left what cause");

  private final String facts;

  ShardPlanReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
