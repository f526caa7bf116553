package io.setkeeper.server.manifest;

import io.setkeeper.authoring.create.GrowingCluster;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.sharding.PartFile;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The sharded cluster that {@code up --shards} runs in place of a replica set of the files. It has
 * the name of that StatefulSet.
 *
 * @param model the replica set
 */
public record DerivedCluster(SetManifest model) {
  private static final String SOURCE = "--shards";

  /**
   * The objects of the files, with a new cluster in place of the set.
   *
   * @throws CommandException if the set uses TLS
   */
  public List<Manifest> created(int shards, int members) {
    if (model.mongod().tlsMode() != TlsMode.DISABLED) {
      throw new CommandException(
          "--shards can't copy %s: its certificate lacks the names of a cluster's pods"
              .formatted(model),
          "Write the files of a cluster with setkeeper create NAME --shards %d, and name those"
              .formatted(shards));
    }
    ClusterParts parts = partsLike(model.manifest().object());
    ObjectNode config = parts.configServersWithUsers(members);
    List<Manifest> all = withoutModel();
    add(config, all);
    IntStream.range(0, shards).forEach(number -> add(parts.shard(number, members), all));
    add(parts.routers(config, ClusterParts.ROUTERS), all);
    return all;
  }

  /**
   * The cluster of this name, if the sandbox has one in place of the set, or with the set as a
   * shard.
   */
  public Optional<ShardedCluster> existing(Kube kube) {
    Ref ref = model.manifest().ref();
    return ShardedCluster.find(kube, ref.namespace(), ref.name())
        .filter(it -> it.config().isPresent() && !it.shards().isEmpty())
        .filter(it -> it.has(model.set()) || model.existing(kube).isEmpty());
  }

  /**
   * The objects of the files, with the {@link #existing} cluster in place of the set. New parts are
   * copies of its last shard that stays, so they have its version, authentication and backups.
   *
   * @param shards the least number of shards that stay
   */
  public List<Manifest> resumed(GrowingCluster growing, int shards) {
    ShardedCluster cluster = growing.cluster();
    List<Manifest> all = withoutModel();
    cluster
        .parts()
        .forEach(part ->
            all.add(
                new Manifest(
                    "the sandbox", part.set().ref(), (ObjectNode) part.statefulSet().deepCopy())));
    List<ShardedCluster.Part> staying = cluster.stayingShards();
    ShardedCluster.Part last =
        (staying.isEmpty() ? cluster.parts(ClusterRole.SHARD) : staying).getLast();
    ClusterParts parts = partsLike(last.statefulSet());
    growing
        .freeNumbers()
        .limit(Math.max(0, shards - staying.size()))
        .forEach(number -> add(parts.shard(number, Math.max(1, last.set().replicas())), all));
    if (cluster.routers().isEmpty()) {
      add(
          parts.routers(
              cluster.parts(ClusterRole.CONFIG).getFirst().statefulSet(), ClusterParts.ROUTERS),
          all);
    }
    return all;
  }

  private ClusterParts partsLike(JsonNode statefulSet) {
    Ref ref = model.manifest().ref();
    return new ClusterParts(
        ref.namespace(), ref.name(), statefulSet, model.template().configMaps());
  }

  private List<Manifest> withoutModel() {
    List<Ref> replaced =
        List.of(model.manifest().ref(), model.ref(Kind.SERVICE, model.set().service()));
    return new ArrayList<>(
        model.all().stream().filter(it -> !replaced.contains(it.ref())).toList());
  }

  private void add(ObjectNode part, List<Manifest> all) {
    for (ObjectNode object : PartFile.of(part).objects()) {
      all.add(
          new Manifest(
              SOURCE, Ref.of(object, model.manifest().ref().namespace()).orElseThrow(), object));
    }
  }
}
