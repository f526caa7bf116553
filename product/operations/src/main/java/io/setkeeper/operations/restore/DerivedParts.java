package io.setkeeper.operations.restore;

import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.sharding.PartFile;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The parts of a cluster that no longer exist, made like one that does. Pure. */
record DerivedParts(String cluster, ClusterSource.Part model) {
  /** The kinds of which a part has its own objects. */
  private static final Set<Kind> OWN =
      Set.of(Kind.SERVICE, Kind.SERVICE_ACCOUNT, Kind.ROLE, Kind.ROLE_BINDING);

  private static final Set<Kind> SHARED =
      Set.of(Kind.SECRET, Kind.CONFIG_MAP, Kind.SERVICE_ACCOUNT);

  /** A shard that was deleted. */
  ClusterSource.Part shard(Topology.Shard shard) {
    return part(it -> it.shard(shard.statefulSet(), shard.set(), model.set().replicas()));
  }

  /** The routers, if the model is the config servers. */
  ClusterSource.Part routers() {
    return part(it -> it.routers(it.model(), ClusterParts.ROUTERS));
  }

  private ClusterSource.Part part(Function<ClusterParts, ObjectNode> derive) {
    String namespace = model.set().namespace();
    Original from = model.original();
    List<ObjectNode> objects =
        PartFile.of(
                derive.apply(
                    new ClusterParts(
                        namespace,
                        cluster,
                        from.statefulSet(),
                        name -> from.find(Kind.CONFIG_MAP, name))))
            .objects();
    ObjectNode statefulSet = objects.getLast();
    boolean hasPolicy =
        from.around().stream().anyMatch(it -> it.ref().type() == Kind.NETWORK_POLICY);
    Stream<Manifest> shared =
        from.around().stream()
            .filter(
                it ->
                    SHARED.contains(it.ref().type())
                        && RestoreManifests.needs(statefulSet, it.ref()));
    Stream<Manifest> own =
        objects.stream()
            .filter(it -> !Json.has(it, "metadata", "labels", SnapshotObjects.LABEL))
            .flatMap(it -> Ref.of(it, namespace).map(ref -> new Manifest("", ref, it)).stream())
            .filter(
                it ->
                    OWN.contains(it.ref().type())
                        || (hasPolicy && it.ref().type() == Kind.NETWORK_POLICY));
    Original original =
        new Original(statefulSet, Stream.concat(shared, own).toList(), Meta.key(statefulSet));
    return new ClusterSource.Part(
        ShardedCluster.Part.of(statefulSet, original.template()).orElseThrow().set(),
        original,
        Optional.empty());
  }
}
