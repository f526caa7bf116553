package io.setkeeper.status;

import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.observe.PodTransport;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.SetReader;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The connections to the pods of a cluster. Those to a StatefulSet are opened by their first use.
 */
final class ClusterConnections implements PodTransport, AutoCloseable {
  private final Kube kube;
  private final RuntimeTarget runtime;
  private final Function<MongoSet, MongodAccess> access;
  private final Function<MongoSet, StatusReader> open;
  private final Map<String, StatusReader> sets = new HashMap<>();
  private Optional<SetReader> routers = Optional.empty();
  private volatile ShardedCluster cluster;

  ClusterConnections(
      Kube kube,
      RuntimeTarget runtime,
      ShardedCluster cluster,
      Function<MongoSet, MongodAccess> access,
      Function<MongoSet, StatusReader> open) {
    this.kube = kube;
    this.runtime = runtime;
    this.cluster = cluster;
    this.access = access;
    this.open = open;
  }

  /** Lists the cluster's StatefulSets again, and closes the connections to those that are gone. */
  synchronized ShardedCluster refresh() {
    ShardedCluster now =
        ShardedCluster.find(kube, cluster.namespace(), cluster.name())
            .orElseGet(() -> new ShardedCluster(cluster.namespace(), cluster.name(), List.of()));
    cluster.sets().stream()
        .filter(it -> !now.has(it))
        .forEach(it -> Optional.ofNullable(sets.remove(it.name())).ifPresent(StatusReader::close));
    if (now.config().isPresent() && cluster.config().isEmpty()) {
      closeRouters();
    }
    cluster = now;
    return now;
  }

  synchronized StatusReader reader(MongoSet set) {
    return sets.computeIfAbsent(set.name(), _ -> open.apply(set));
  }

  /**
   * Routers have no sidecar with credentials. They know the users of the config servers, the first
   * part.
   */
  private synchronized Optional<SetReader> routers() {
    if (routers.isEmpty()) {
      routers =
          cluster.parts().stream()
              .findFirst()
              .map(it ->
                  Access.using(
                      () -> SetReader.open(kube, runtime, it.set(), access.apply(it.set()))));
    }
    return routers;
  }

  @Override
  public <T> Optional<T> send(
      ClusterPart part, Pod pod, BiFunction<Mongods, HostPort, Optional<T>> request) {
    Optional<MongoSet> set =
        cluster.sets().stream().filter(it -> it.name().equals(part.name())).findFirst();
    return set.isPresent() ? reader(set.get()).send(pod, request) : toRouter(pod, request);
  }

  <T> Optional<T> toRouter(Pod pod, BiFunction<Mongods, HostPort, Optional<T>> request) {
    return routers().flatMap(it -> it.send(pod, request));
  }

  private void closeRouters() {
    routers.ifPresent(SetReader::close);
    routers = Optional.empty();
  }

  @Override
  public synchronized void close() {
    sets.values().forEach(StatusReader::close);
    closeRouters();
  }
}
