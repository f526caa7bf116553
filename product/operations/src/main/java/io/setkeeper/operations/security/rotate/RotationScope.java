package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.plan.sharding.ClusterPlanReason;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.cluster.ClusterTarget;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The StatefulSets that have a secret in common: one set, or all parts of a sharded cluster.
 *
 * @param target the set, or the config servers
 */
record RotationScope(OperationTarget target, Optional<ClusterTarget> cluster) {
  /**
   * Checks that all parts have the secret from one place.
   *
   * @param place finds it in a template
   * @param withRouters whether the routers have it, too
   * @throws BlockedException if not
   */
  void requireShared(Function<PodTemplate, Object> place, boolean withRouters) {
    for (ShardedCluster.Part part : cluster.map(ClusterTarget::parts).orElse(List.of())) {
      if ((withRouters || part.role() != ClusterRole.ROUTER)
          && !placeIn(part, place).equals(place.apply(target.template()))) {
        throw new BlockedException(
            ClusterReason.OTHER_SECRET.with(part.name(), target.set().name()));
      }
    }
  }

  private Object placeIn(ShardedCluster.Part part, Function<PodTemplate, Object> place) {
    try {
      return place.apply(MongoSet.template(target.kube(), part.statefulSet()));
    } catch (BlockedException e) {
      throw new BlockedException(ClusterPlanReason.IN_PART.with(part.name(), e.blocked().why()));
    }
  }

  /**
   * Whether the key file is the login, if there is one. The users of a cluster can't log in to its
   * shards.
   */
  boolean prefersKey(MongodAccess given) {
    return given.credentials().isEmpty() || cluster.isPresent();
  }

  /** The names that a certificate must cover. */
  List<String> hostNames() {
    return sets().flatMap(it -> it.hostNames().stream()).toList();
  }

  private Stream<MongoSet> sets() {
    return cluster
        .map(it -> it.cluster().parts().stream().map(ShardedCluster.Part::set))
        .orElseGet(() -> Stream.of(target.set()));
  }

  /** Opens the client. See {@link ClusterMembers} for {@code lacksNames}. */
  Members open(
      MemberTlsCredentials tls, Optional<KeyFileEntry> keyFile, Predicate<MongoSet> lacksNames) {
    return cluster.isPresent()
        ? new ClusterMembers(cluster.get(), tls, keyFile, lacksNames)
        : new RotationClient(target, tls, keyFile);
  }
}
