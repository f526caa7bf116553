package io.setkeeper.server.up;

import static java.util.function.Predicate.not;

import io.setkeeper.authoring.create.GrowingCluster;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.operations.storage.resize.Scaling;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.server.manifest.DerivedCluster;
import io.setkeeper.server.manifest.SetManifest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** The numbers of members, shards and routers that a user requests for a sandbox. */
public record DeploymentSize(
    Optional<Integer> replicas, Optional<Integer> shards, Optional<Integer> routers) {
  /** A sandbox has the addresses 127.X.Y.10 to 127.X.Y.199 for its pods. */
  private static final int MOST_PODS = 190;

  /** Refuses numbers that can't be used, before anything starts. */
  public void check() {
    replicas.ifPresent(Scaling::check);
    routers.ifPresent(number -> checkCount("--routers", number));
    if (shards.isPresent()) {
      checkCount("--shards", shards.get());
      replicas.ifPresent(number -> checkCount("--replicas", number));
    }
  }

  private static void checkCount(String option, int number) {
    if (number < 1) {
      throw new CommandException(
          "%s=%d is too few for a sharded cluster".formatted(option, number), "Use 1 or more");
    }
  }

  /**
   * With {@code --shards}, returns the objects with a cluster in place of their set.
   *
   * @param small whether a shard has one member by default
   */
  List<Manifest> withShards(List<Manifest> files, boolean small) {
    if (shards.isEmpty()) {
      return files;
    }
    Optional<String> cluster =
        SetManifest.withRouters(files).stream().flatMap(it -> it.cluster().stream()).findFirst();
    if (cluster.isPresent()) {
      throw new CommandException(
          "--shards makes a cluster of one replica set, and the files have the cluster %s already"
              .formatted(cluster.get()),
          "Omit --shards");
    }
    SetManifest model = SetManifest.only(files, "--shards");
    int members = replicas.orElse(small ? 1 : Math.max(1, model.set().replicas()));
    long pods =
        (long) shards.get() * members
            + configServers(members)
            + routers.orElse(ClusterParts.ROUTERS);
    if (pods > MOST_PODS) {
      throw new CommandException(
          "This cluster has %d pods, and a sandbox has addresses for %d".formatted(pods, MOST_PODS),
          "Lower --shards, --replicas or --routers");
    }
    return new DerivedCluster(model).created(shards.get(), members);
  }

  /**
   * The objects for a sandbox in which the set of the files has become a cluster; empty if it has
   * not.
   *
   * @param out receives lines for the user
   */
  Optional<List<Manifest>> resumed(List<Manifest> files, Kube kube, Consumer<String> out) {
    List<SetManifest> sets = SetManifest.withRouters(files);
    if (sets.size() != 1 || sets.getFirst().cluster().isPresent()) {
      return Optional.empty();
    }
    DerivedCluster derived = new DerivedCluster(sets.getFirst());
    Optional<ShardedCluster> cluster = derived.existing(kube);
    if (cluster.isEmpty() && shards.isPresent() && derived.model().existing(kube).isPresent()) {
      throw new CommandException(
          "The sandbox has %s already, as a replica set"
              .formatted(derived.model().manifest().ref()),
          "Convert it with setkeeper shard, delete the data with setkeeper down --volumes, or"
              + " specify another directory: --state DIR");
    }
    cluster
        .filter(it -> it.stayingShards().size() > shards.orElse(Integer.MAX_VALUE))
        .ifPresent(it ->
            out.accept(
                "%s keeps its %d shards. To remove one: setkeeper drain shard NAME"
                    .formatted(it, it.stayingShards().size())));
    return cluster.map(it -> derived.resumed(GrowingCluster.of(kube, it), shards.orElse(0)));
  }

  /** Writes the numbers of pods into the StatefulSets. */
  void scale(List<Manifest> manifests) {
    if (replicas.isEmpty() && routers.isEmpty()) {
      return;
    }
    List<SetManifest> parts = SetManifest.ofOnlyCluster(manifests);
    if (routers.isPresent() && parts.stream().noneMatch(it -> it.is(ClusterRole.ROUTER))) {
      throw new CommandException(
          "--routers is for one sharded cluster",
          "Add --shards N, or specify the files of one cluster");
    }
    if (parts.isEmpty()) {
      replicas.ifPresent(number -> scaleOnlySet(manifests, number));
    }
    for (SetManifest part : parts) {
      Optional<Integer> pods =
          switch (part.template().role().orElseThrow()) {
            case CONFIG -> replicas.map(DeploymentSize::configServers);
            case SHARD -> replicas;
            case ROUTER -> routers;
          };
      pods.ifPresent(number -> Json.with(part.manifest().object(), "spec").put("replicas", number));
    }
  }

  private static int configServers(int members) {
    return Math.min(members, ClusterParts.CONFIG_SERVERS);
  }

  /**
   * Writes the number into the StatefulSet of the only replica set in the files.
   *
   * @throws CommandException if the files have several
   */
  private static void scaleOnlySet(List<Manifest> manifests, int replicas) {
    List<ObjectNode> all =
        manifests.stream()
            .filter(manifest -> manifest.ref().type().equals(Kind.STATEFUL_SET))
            .map(Manifest::object)
            .toList();
    List<ObjectNode> sets =
        all.size() == 1
            ? all
            : all.stream().filter(not(object -> MongoSet.of(object).isEmpty())).toList();
    if (sets.size() != 1) {
      throw new CommandException(
          "--replicas is for one replica set, and the files have %d".formatted(sets.size()),
          "Write the numbers into the files");
    }
    Json.with(sets.getFirst(), "spec").put("replicas", replicas);
  }
}
