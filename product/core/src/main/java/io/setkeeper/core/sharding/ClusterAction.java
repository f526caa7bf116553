package io.setkeeper.core.sharding;

import io.setkeeper.core.state.HostPort;
import java.util.List;

/** One command to a router. Each may be sent twice: see {@link ClusterReconciler}. */
public sealed interface ClusterAction {
  /** Whether the command copies data, and so may take any time. */
  default boolean movesData() {
    return this instanceof MoveCollection || this instanceof MovePrimary;
  }

  /** {@code addShard}. The shard gets the name of its replica set. */
  record AddShard(String setName, List<HostPort> seeds) implements ClusterAction {
    public AddShard {
      seeds = List.copyOf(seeds);
    }
  }

  /** The first {@code removeShard}, which marks the shard as draining. */
  record StartDrain(String shard) implements ClusterAction {}

  /** {@code balancerStart}. */
  record StartBalancer() implements ClusterAction {}

  /** {@code moveCollection}. It is answered when the collection has moved. */
  record MoveCollection(String namespace, String to) implements ClusterAction {}

  /** {@code movePrimary}. It is answered when the database has moved. */
  record MovePrimary(String database, String to) implements ClusterAction {}

  /** The last {@code removeShard}, which takes the empty shard out of the catalog. */
  record RemoveShard(String shard) implements ClusterAction {}
}
