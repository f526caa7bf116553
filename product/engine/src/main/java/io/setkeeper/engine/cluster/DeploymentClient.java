package io.setkeeper.engine.cluster;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetClient;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.ClusterRegistry;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.ClusterStatusReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The client of the replica set, or of all parts of the sharded cluster, that an operation changes.
 * Used by one thread.
 */
public final class DeploymentClient implements AutoCloseable {
  private final OperationTarget target;
  private final ShardedCluster cluster;
  private final ClusterStatusReader observer;
  private final Map<String, MongoSet> sets = new HashMap<>();

  /** Opens a client with the credentials and TLS settings for each set. */
  public DeploymentClient(OperationTarget target, Function<MongoSet, MongodAccess> access) {
    this.target = target;
    // A replica set uses only the reader's connections to its members.
    this.cluster =
        target
            .cluster()
            .orElse(new ShardedCluster(target.set().namespace(), target.set().name(), List.of()));
    sets.put(target.set().name(), target.set());
    target.parts().forEach(part -> sets.put(part.name(), part.set()));
    this.observer = target.reader(cluster, access);
  }

  /** Opens a client with the user's settings. */
  public static DeploymentClient asUser(OperationTarget target) {
    return new DeploymentClient(target, target::access);
  }

  /**
   * Reads the replica set, or the config servers, the shards and the routers. It logs in to no
   * router.
   */
  public List<ObservedSet> read() {
    if (!target.isSharded()) {
      return List.of(client(target.set()).read());
    }
    List<ObservedSet> all = new ArrayList<>();
    for (ShardedCluster.Part part : target.parts()) {
      sets.put(part.name(), part.set());
      all.add(
          part.role() == ClusterRole.ROUTER
              ? ObservedRouters.read(target.of(part))
              : client(part.set()).read());
    }
    return List.copyOf(all);
  }

  /** The part that an operation waits for, or else the first. */
  public static ObservedSet focus(List<ObservedSet> parts) {
    return Stream.of(
            parts.stream().filter(ObservedSet::isRollingOut),
            parts.stream().filter(it -> !it.status().healthy()),
            parts.stream())
        .flatMap(Function.identity())
        .findFirst()
        .orElseThrow();
  }

  /** The names of a part that was read. */
  public MongoSet set(ObservedSet part) {
    return Objects.requireNonNull(sets.get(part.name()));
  }

  /** The client of a replica set. It is closed with this one. */
  public SetClient client(MongoSet set) {
    return new SetClient(target.kube(), set, observer.reader(set));
  }

  /** What a person should know before the pods of a part are replaced one by one. */
  public List<StepReason> warnings(ObservedSet part) {
    if (part.isRouter()) {
      return part.pods() == 1 ? List.of(OperationReason.ONE_ROUTER.with()) : List.of();
    }
    return client(set(part)).warnings(part);
  }

  /**
   * What the primary of the config servers knows; empty if it does not answer, or for a replica
   * set.
   */
  public Optional<ClusterRegistry> registry(ObservedSet config) {
    return target.isSharded()
        ? client(set(config)).toPrimary(config, Mongods::registry)
        : Optional.empty();
  }

  /**
   * Compares that with the cluster's StatefulSets as they are now.
   *
   * @throws BlockedException if the primary does not answer
   */
  public UnmanagedParts unmanaged(ObservedSet config) {
    StepReason why = ClusterReason.REGISTRY_UNKNOWN.with(config.status().obstacle());
    return unmanaged(registry(config).orElseThrow(() -> BlockedException.unhealthy(why)));
  }

  /** Does the same with an earlier answer. */
  public UnmanagedParts unmanaged(ClusterRegistry registry) {
    return new UnmanagedParts(
        registry,
        target.parts().stream().map(ShardedCluster.Part::set).toList(),
        target.runtime().isLocal());
  }

  /** Reads the pods of all routers. */
  public List<JsonNode> routerPods() {
    return cluster.routers().stream().flatMap(it -> it.pods(target.kube()).stream()).toList();
  }

  /** Sends a request to the routers in turn, until one answers. */
  public <T> Optional<T> toAnyRouter(BiFunction<Mongods, HostPort, Optional<T>> request) {
    return observer.send(request);
  }

  /** Sends a request to one router. */
  public <T> Optional<T> toRouter(
      JsonNode pod, BiFunction<Mongods, HostPort, Optional<T>> request) {
    return observer.send(Json.name(pod), request);
  }

  @Override
  public void close() {
    observer.close();
  }
}
