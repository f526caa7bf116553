package io.setkeeper.core.sharding;

/** The label that joins the StatefulSets of a sharded cluster, and the orders that they carry. */
public final class ClusterAnnotations {
  /** The label of each StatefulSet and pod of a cluster. Its value is the cluster's name. */
  public static final String LABEL = "setkeeper.io/cluster";

  /** {@code "true"} on a shard: move its data to the other shards, and remove it. */
  public static final String DRAIN = "setkeeper.io/drain";

  /** {@code "true"} on a shard: a drain moves its data, but does not remove it yet. */
  public static final String HOLD_REMOVAL = "drain.setkeeper.io/hold-removal";

  /** {@code "true"} on a converted set: clients still bypass the routers, so add no other shard. */
  public static final String DIRECT_CLIENTS = "setkeeper.io/direct-clients";

  /** On the config servers: the operation during which no shard is added or drained. */
  public static final String HOLD = "setkeeper.io/cluster-hold";

  private ClusterAnnotations() {}
}
