package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of the operations on all parts of a sharded cluster. */
public enum ClusterReason implements StepReason.Code {
  ONLY_TOGETHER("cluster verb"),
  CANT_BEGIN("obstacle"),
  CONVERTING("name"),
  NO_PART("what"),
  REGISTRY_UNKNOWN("obstacle"),
  SHARDS_ELSEWHERE("shards"),
  ROUTERS_ELSEWHERE("routers"),
  OTHER_SECRET("part first"),

  NEW_NAMES("part pods");

  private final String facts;

  ClusterReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
