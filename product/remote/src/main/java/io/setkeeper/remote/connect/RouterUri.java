package io.setkeeper.remote.connect;

import io.setkeeper.proxy.ConnectionString;
import io.setkeeper.proxy.MemberAddress;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The connection string of a sharded cluster. Drivers discover no routers, so it has all that the
 * StatefulSets want, also one whose pod is away.
 */
public final class RouterUri {
  private RouterUri() {}

  /** The string for clients inside the cluster; empty if there is no router. */
  public static Optional<String> inside(ShardedCluster cluster) {
    String options = cluster.routers().stream().anyMatch(MongoSet::demandsTls) ? "?tls=true" : "";
    return Optional.of(addresses(cluster))
        .filter(all -> !all.isEmpty())
        .map(all -> ConnectionString.ofRouters(all) + options);
  }

  /** The routers' addresses. */
  public static List<MemberAddress> addresses(ShardedCluster cluster) {
    return cluster.routers().stream()
        .flatMap(set -> pods(set).flatMap(pod -> MemberAddress.parse(set.host(pod)).stream()))
        .toList();
  }

  static Stream<String> pods(MongoSet routers) {
    return IntStream.range(0, routers.replicas())
        .mapToObj(index -> routers.name() + "-" + (routers.firstOrdinal() + index));
  }

  /** The refusal for a cluster that clients can't reach. */
  public static Refusal noRouter(ShardedCluster cluster) {
    return new Refusal(
        "%s has no router, so clients can't reach it".formatted(cluster),
        cluster.routers().isEmpty()
            ? "Apply the manifests of its routers"
            : "Wait for one (setkeeper status --watch), or scale statefulset/%s up"
                .formatted(cluster.routers().getFirst().name()));
  }
}
