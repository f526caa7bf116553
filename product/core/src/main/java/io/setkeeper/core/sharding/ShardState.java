package io.setkeeper.core.sharding;

import java.util.Locale;

/** Where a labelled replica set stands in its cluster. */
public enum ShardState {
  /** The StatefulSet or the catalog can't be read. */
  UNKNOWN,
  /** It is no shard yet. */
  JOINING,
  /** It is a shard. */
  ACTIVE,
  /** It is a shard whose data is moving to other shards. */
  DRAINING,
  /** The cluster has drained and removed it. Only this state says that it may be deleted. */
  REMOVED,
  /** It is no shard and won't be added, but nothing shows that the cluster has taken its data. */
  OUTSIDE;

  /** The name in text and JSON. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
