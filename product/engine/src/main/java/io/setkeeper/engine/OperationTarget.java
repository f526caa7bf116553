package io.setkeeper.engine;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.maintenance.MaintenancePolicy;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.ClusterStatusReader;
import io.setkeeper.status.StatusReader;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * The replica set or sharded cluster that an operation changes, and everything else that the
 * operation gets from its caller.
 *
 * @param set the replica set, or the first part of the sharded cluster: its config servers
 * @param cluster as it was when the operation was opened; empty if the target is one set, even a
 *     shard
 * @param credentials the user's credentials and TLS settings; they are read only if the set needs
 *     them
 */
public record OperationTarget(
    Kube kube,
    RuntimeTarget runtime,
    MongoSet set,
    Optional<ShardedCluster> cluster,
    Supplier<MongodAccess> credentials,
    InstantSource clock) {

  public OperationTarget(
      Kube kube,
      RuntimeTarget runtime,
      MongoSet set,
      Supplier<MongodAccess> credentials,
      InstantSource clock) {
    this(kube, runtime, set, Optional.empty(), credentials, clock);
  }

  /** The target of a whole deployment, with the same credentials and clock. */
  public OperationTarget of(MongoDeployment deployment) {
    return of(deployment, credentials, clock);
  }

  public static OperationTarget of(
      MongoDeployment deployment, Supplier<MongodAccess> credentials, InstantSource clock) {
    MongoSet first = deployment.statefulSets().getFirst();
    Optional<ShardedCluster> cluster = deployment.select(_ -> Optional.empty(), Optional::of);
    return new OperationTarget(
        deployment.kube(), deployment.runtime(), first, cluster, credentials, clock);
  }

  /**
   * The target of one part. Routers have no sidecar with credentials, and accept those of the
   * config servers.
   */
  public OperationTarget of(ShardedCluster.Part part) {
    return new OperationTarget(
        kube,
        runtime,
        part.set(),
        part.role() == ClusterRole.ROUTER ? this::access : credentials,
        clock);
  }

  public MongoDeployment deployment() {
    return cluster.isPresent()
        ? new MongoDeployment.Sharded(kube, runtime, cluster.get())
        : new MongoDeployment.ReplicaSet(kube, runtime, set);
  }

  public boolean isSharded() {
    return cluster.isPresent();
  }

  /** Reads the StatefulSets that change together, beginning with {@link #set}. */
  public List<OperationTarget> statefulSets() {
    return isSharded() ? parts().stream().map(this::of).toList() : List.of(this);
  }

  /**
   * Reads the parts that want pods, also those that have appeared since. A replica set has none.
   *
   * @throws CommandException if one is gone: its pods may still run, and must not be left behind
   */
  public List<ShardedCluster.Part> parts() {
    if (cluster.isEmpty()) {
      return List.of();
    }
    requireConfigServers(cluster.get());
    ShardedCluster now =
        ShardedCluster.find(kube, set.namespace(), cluster.get().name()).orElseThrow(set::gone);
    for (ShardedCluster.Part part : cluster.get().parts()) {
      if (!now.has(part.set())) {
        throw part.set().gone();
      }
    }
    return now.parts().stream()
        .filter(it -> it.set().replicas() > 0 || it.role() == ClusterRole.CONFIG)
        .toList();
  }

  /**
   * Admits an operation that must reach every server, also those of a set that is becoming the
   * first shard and lacks the cluster's label yet.
   *
   * @throws BlockedException if it would change only a part of a sharded cluster, if that has no
   *     config servers, or if it has to wait for another operation
   */
  public void admit(OperationKind kind, String command) {
    if (cluster.isPresent()) {
      Ref converted = Ref.to(Kind.STATEFUL_SET, set.namespace(), cluster.get().name());
      BlockedException.throwIfPresent(kube.find(converted).flatMap(OperationTarget::halfConverted));
      requireConfigServers(cluster.get());
    } else {
      BlockedException.throwIfPresent(kube.find(set.ref()).flatMap(it -> refusal(it, command)));
    }
    OperationGuard.of(this).admit(kind, command, () -> Optional.of(deployment().ref()));
  }

  static Optional<StepReason> refusal(JsonNode statefulSet, String command) {
    return new StatefulSetObject(statefulSet)
        .cluster()
        .map(it -> ClusterReason.ONLY_TOGETHER.with(it, command))
        .or(() -> halfConverted(statefulSet));
  }

  /** The new parts have the set's image, authentication and TLS before the set has their label. */
  static Optional<StepReason> halfConverted(JsonNode statefulSet) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    return set.cluster().isEmpty()
            && !Meta.annotation(statefulSet, Annotations.CONVERSION).isEmpty()
        ? Optional.of(ClusterReason.CONVERTING.with(set.name()))
        : Optional.empty();
  }

  private static void requireConfigServers(ShardedCluster cluster) {
    if (cluster.config().filter(it -> it.replicas() > 0).isEmpty()) {
      throw new BlockedException(ClusterReason.NO_PART.with("config servers"));
    }
  }

  /** The user's settings, as far as the set's mongods use them. */
  public MongodAccess access() {
    return access(set);
  }

  public MongodAccess access(MongoSet part) {
    return runtime.access(part, credentials);
  }

  /**
   * Opens a client of the set.
   *
   * @throws IllegalArgumentException if a file that {@code access} names is not valid
   */
  public SetClient open(MongodAccess access) {
    return new SetClient(kube, set, new StatusReader(kube, runtime, set, access, clock));
  }

  /** Opens a client of the set with settings that are the user's. */
  public SetClient openAsUser(MongodAccess access) {
    return Access.using(() -> open(access));
  }

  /** Opens a reader of a sharded cluster, with the credentials and TLS settings for each set. */
  public ClusterStatusReader reader(ShardedCluster of, Function<MongoSet, MongodAccess> access) {
    return new ClusterStatusReader(kube, runtime, of, access, clock);
  }

  public StatefulSetPatches patches() {
    return new StatefulSetPatches(kube, set.ref());
  }

  /** Reads the maintenance policy. */
  public MaintenancePolicy policy() {
    return MaintenanceAnnotations.policy(kube.find(set.ref()).orElseThrow(set::gone));
  }

  /** Reads the pod template, with mongod's config file if that is in a ConfigMap. */
  public PodTemplate template() {
    return MongoSet.template(kube, kube.find(set.ref()).orElseThrow(set::gone));
  }
}
