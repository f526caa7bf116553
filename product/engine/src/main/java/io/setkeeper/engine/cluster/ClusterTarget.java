package io.setkeeper.engine.cluster;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.Conversion;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The sharded cluster that an operation changes.
 *
 * @param any the target of any of its parts
 * @param cluster as it was when the operation was opened
 */
public record ClusterTarget(OperationTarget any, ShardedCluster cluster) {
  /**
   * Keeps an operation from changing one set of a cluster alone.
   *
   * @param why has the cluster and the verb as facts
   * @throws BlockedException if the set is a part of a cluster, or is becoming one
   */
  public static void refusePart(OperationTarget target, ClusterReason why, String verb) {
    refuse(target.kube().find(target.set().ref()).flatMap(it -> refusal(it, why, verb)));
  }

  static Optional<StepReason> refusal(JsonNode statefulSet, ClusterReason why, String verb) {
    return new StatefulSetObject(statefulSet)
        .cluster()
        .map(it -> why.with(it, verb))
        .or(() -> halfConverted(statefulSet));
  }

  /**
   * Keeps an operation from changing the cluster without the set that is becoming its first shard.
   *
   * @throws BlockedException if that set lacks the cluster's label yet
   */
  public void refuseHalfConverted() {
    Ref set = Ref.to(Kind.STATEFUL_SET, cluster.namespace(), cluster.name());
    refuse(any.kube().find(set).flatMap(ClusterTarget::halfConverted));
  }

  /** The new parts have the set's image, login and TLS before the set has their label. */
  static Optional<StepReason> halfConverted(JsonNode statefulSet) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    return set.cluster().isEmpty() && !Meta.annotation(statefulSet, Conversion.MARK).isEmpty()
        ? Optional.of(ClusterReason.CONVERTING.with(set.name()))
        : Optional.empty();
  }

  private static void refuse(Optional<StepReason> why) {
    if (why.isPresent()) {
      throw new BlockedException(why.get());
    }
  }

  /** The target of one part. */
  public OperationTarget of(MongoSet set) {
    return new OperationTarget(any.kube(), any.place(), set, any.login(), any.clock());
  }

  /**
   * The target of the config servers.
   *
   * @throws BlockedException if there are none
   */
  public OperationTarget config() {
    return of(
        cluster
            .config()
            .filter(it -> it.replicas() > 0)
            .orElseThrow(() -> new BlockedException(ClusterReason.NO_PART.with("config servers"))));
  }

  /**
   * Reads the parts that want pods, also those that have appeared since.
   *
   * @throws CommandException if one is gone: its pods may still run, and must not be left behind
   */
  public List<ShardedCluster.Part> parts() {
    MongoSet config = config().set();
    ShardedCluster now =
        ShardedCluster.find(any.kube(), cluster.namespace(), cluster.name())
            .orElseThrow(config::gone);
    for (ShardedCluster.Part part : cluster.parts()) {
      if (!now.has(part.set())) {
        throw part.set().gone();
      }
    }
    return now.parts().stream()
        .filter(it -> it.set().replicas() > 0 || it.role() == ClusterRole.CONFIG)
        .toList();
  }
}
