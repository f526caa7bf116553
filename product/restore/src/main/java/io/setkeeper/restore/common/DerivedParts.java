package io.setkeeper.restore.common;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.desired.MaintenanceCronJob;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.sharding.PartFile;
import io.setkeeper.manifests.template.PodTemplate;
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
public record DerivedParts(String cluster, Original model) {
  /** The kinds of which a part has its own objects. */
  private static final Set<Kind> OWN =
      Set.of(Kind.SERVICE, Kind.SERVICE_ACCOUNT, Kind.ROLE, Kind.ROLE_BINDING);

  private static final Set<Kind> SHARED =
      Set.of(Kind.SECRET, Kind.CONFIG_MAP, Kind.SERVICE_ACCOUNT);

  /** A shard that was deleted. */
  public Original shard(Topology.Shard shard) {
    return part(it -> it.shard(shard.statefulSet(), shard.set(), model.set().replicas()));
  }

  /** The routers, if the model is the config servers. */
  public Original routers() {
    return part(it -> it.routers(it.model(), ClusterParts.ROUTERS));
  }

  /** The routers from a description; empty if they need an object that the model lacks. */
  public Optional<Original> routers(ObjectNode described) {
    PodTemplate pod = PodTemplate.of(described);
    boolean canStart =
        ShardedCluster.Part.of(described, pod).isPresent()
            && pod.router()
                .flatMap(it -> it.value("--configdb"))
                .filter(it -> it.contains("/"))
                .isPresent()
            && List.of("default", model.template().serviceAccount()).contains(pod.serviceAccount())
            && new PodReferences(pod.spec()).required().allMatch(this::isAvailable);
    return canStart
        ? Optional.of(part(_ -> described))
            .map(it ->
                new Original(it.set(), described, it.around()).with(it.around(), it.related()))
        : Optional.empty();
  }

  private boolean isAvailable(PodReferences.Reference to) {
    return model
        .find(to.kind(), to.name())
        .filter(it ->
            to.key().isEmpty()
                || Json.has(it, "data", to.key())
                || Json.has(it, "stringData", to.key()))
        .isPresent();
  }

  private Original part(Function<ClusterParts, ObjectNode> derive) {
    String namespace = model.set().namespace();

    List<ObjectNode> objects =
        PartFile.of(
                derive.apply(
                    new ClusterParts(
                        namespace,
                        cluster,
                        model.statefulSet(),
                        name -> model.find(Kind.CONFIG_MAP, name))))
            .objects();
    ObjectNode statefulSet = objects.getLast();
    boolean hasPolicy =
        model.around().stream().anyMatch(it -> it.ref().type() == Kind.NETWORK_POLICY);
    Stream<Manifest> shared =
        model.around().stream()
            .filter(it ->
                SHARED.contains(it.ref().type()) && ReferencedObjects.needs(statefulSet, it.ref()));
    Stream<Manifest> own =
        objects.stream()
            .filter(it -> !Json.has(it, "metadata", "labels", Labels.SNAPSHOT_OF))
            .filter(it -> !MaintenanceCronJob.owns(it))
            .flatMap(it -> Ref.of(it, namespace).map(ref -> new Manifest("", ref, it)).stream())
            .filter(it ->
                OWN.contains(it.ref().type())
                    || (hasPolicy && it.ref().type() == Kind.NETWORK_POLICY));
    List<Manifest> around = Stream.concat(shared, own).toList();
    PodTemplate template = new Original(model.set(), statefulSet, around).template();
    return new Original(
            ShardedCluster.Part.of(statefulSet, template).orElseThrow().set(), statefulSet, around)
        .with(
            around, model.related().stream().filter(it -> it.ref().type() == Kind.SECRET).toList());
  }
}
