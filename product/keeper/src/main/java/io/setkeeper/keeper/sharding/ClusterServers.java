package io.setkeeper.keeper.sharding;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.sharding.ClusterAction;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.state.Pod;
import io.setkeeper.mongodb.Router;
import io.setkeeper.observe.PodTransport;
import java.util.Optional;
import java.util.function.Function;

/** The coordinator's way to its cluster. */
public interface ClusterServers extends PodTransport, AutoCloseable {
  /** Reads the StatefulSets and pods from the API server. */
  ClusterLayout layout();

  /** Asks a router, and the sets that are no shards. */
  ClusterSnapshot snapshot(ClusterLayout layout);

  /** Sends a command, and waits for its end. Another thread reads snapshots meanwhile. */
  Outcome perform(ClusterAction action);

  /** Sends a short command to a router, on a connection that no snapshot or move occupies. */
  <T> Optional<T> toRouter(Pod pod, Function<Router, Optional<T>> request);

  @Override
  void close();
}
