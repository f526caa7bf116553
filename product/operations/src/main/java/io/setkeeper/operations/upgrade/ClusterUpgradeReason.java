package io.setkeeper.operations.upgrade;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of the upgrade of a sharded cluster, and of the way back. */
public enum ClusterUpgradeReason implements StepReason.Code {
  CANT_BEGIN("obstacle"),
  CANT_RETURN("obstacle"),
  NOT_HEALTHY("part obstacle"),
  DRAINING("shards"),
  OTHER_IMAGE("part image first"),
  LEFT_OUT("parts"),
  IDLE_ROUTERS("parts"),
  WILL_PAUSE(""),
  WILL_RESUME(""),
  HELD(""),
  BALANCER_NOTED(""),
  BALANCER_STOPPED(""),
  BALANCER_STARTED(""),
  FEATURES_SET("features"),
  UNCONFIRMED("command"),
  ROUTER_REFUSES("command answer"),
  STILL_HELD("");

  private final String facts;

  ClusterUpgradeReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
