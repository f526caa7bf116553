package io.setkeeper.core.sharding;

/** What the pods of a StatefulSet are in a sharded cluster. It follows from their command. */
public enum ClusterRole {
  /** {@code mongod --configsvr}. */
  CONFIG,
  /** {@code mongod --shardsvr}. */
  SHARD,
  /** {@code mongos}. */
  ROUTER
}
