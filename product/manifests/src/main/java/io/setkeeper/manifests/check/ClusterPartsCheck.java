package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The check that a sharded cluster has all its parts, and that each has a role and a name of its
 * own.
 */
final class ClusterPartsCheck implements Check {

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    if (set.cluster().isEmpty()) {
      return Stream.empty();
    }
    List<DeclaredSet> parts = scope.objects().clusterOf(set).toList();
    List<DeclaredSet> earlier =
        parts.stream().takeWhile(it -> !it.name().equals(set.name())).toList();
    // Of a running cluster, status says what is missing.
    boolean speaksForAll = earlier.isEmpty() && scope.complete().isEmpty();
    return Stream.of(
            role(set).stream(),
            earlier.stream().flatMap(other -> rival(set, other).stream()).limit(1),
            Stream.of(ClusterRole.values())
                .filter(role -> speaksForAll && parts.stream().noneMatch(it -> it.is(role)))
                .map(role -> missing(set, role)))
        .flatMap(it -> it);
  }

  private static Optional<Diagnostic> role(DeclaredSet set) {
    return set.template().role().isPresent() || !set.member().gaps().isEmpty()
        ? Optional.empty()
        : Optional.of(
            CheckCode.CLUSTER_PARTS.error(
                set.item(),
                "it has the label %s, but its mongod has neither --shardsvr nor --configsvr"
                    .formatted(Labels.CLUSTER),
                "Add the role and --port %d. For a running set, use setkeeper shard"
                    .formatted(set.port())));
  }

  private static Optional<Diagnostic> rival(DeclaredSet set, DeclaredSet other) {
    if (set.is(ClusterRole.CONFIG) && other.is(ClusterRole.CONFIG)) {
      return Optional.of(
          CheckCode.CLUSTER_PARTS.error(
              set.item(),
              "%s has the config servers of this cluster already".formatted(other.item()),
              "Remove one of them, or give it the label of another cluster"));
    }
    return set.member()
        .setName()
        .filter(name -> other.member().setName().equals(Optional.of(name)))
        .map(name ->
            CheckCode.CLUSTER_PARTS.error(
                set.item(),
                ("%s has the replica set name %s, too, and names must be unique in a sharded"
                        + " cluster")
                    .formatted(other.item(), name),
                "Give the new set the name of its StatefulSet as --replSet"));
  }

  private static Diagnostic missing(DeclaredSet set, ClusterRole role) {
    String what =
        switch (role) {
          case CONFIG -> "config servers (mongod --configsvr)";
          case SHARD -> "shard (mongod --shardsvr)";
          case ROUTER -> "routers (mongos)";
        };
    String cluster = set.cluster().orElseThrow();
    return CheckCode.CLUSTER_PARTS.warning(
        set.item(),
        "its cluster %s has no %s in these files".formatted(cluster, what),
        ("Specify the file with that StatefulSet, too. It needs the same namespace, and the label"
                + " %s: %s")
            .formatted(Labels.CLUSTER, cluster));
  }
}
