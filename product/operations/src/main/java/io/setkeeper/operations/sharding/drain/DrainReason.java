package io.setkeeper.operations.sharding.drain;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of a drain. */
public enum DrainReason implements StepReason.Code {
  STATE("cluster chunks databases"),
  ORDER(""),
  MOVE(""),
  REMOVE(""),
  DELETES_NOTHING(""),
  NO_WAY_BACK(""),
  BALANCER_OFF(""),
  BLOCKS_WRITES("databases"),
  IMMOVABLE("collections"),
  COLLECTIONS_UNKNOWN(""),
  OPEN_STREAMS("namespaces"),
  STREAMS_UNKNOWN(""),
  STREAMS_END(""),
  MOVES_BLOCK_DDL(""),
  HOLD(""),
  NO_ROOM("pod free needed"),
  SIZES_UNKNOWN(""),
  ROOM_UNKNOWN("pod"),
  ORDERED(""),
  CONTINUES(""),
  REMOVED("cluster"),
  DELETE(""),
  DELETE_BY_HELM("release ordinal"),
  DELETE_STATEFUL_SET(""),
  UPGRADE_RELEASE("release"),
  KEEP_RELEASE("release"),
  DELETE_DATA("objects"),
  KEEP_BACKUPS(""),
  IN_PROGRESS(""),
  DELETION("");

  private final String facts;

  DrainReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
