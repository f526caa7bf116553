package io.setkeeper.operations.sharding.convert;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.operations.sharding.ConversionReason;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The requests to the API server for the objects of a {@link ConversionManifests}. */
record ConversionApiClient(Kube kube, String namespace, ConversionManifests cluster) {
  /** What is in their way, before any exists. The server checks each in a dry run. */
  List<StepReason> obstacles() {
    List<ObjectNode> objects = cluster.objects();
    List<ObjectNode> sets =
        objects.stream().filter(it -> ref(it).type() == Kind.STATEFUL_SET).toList();
    Optional<StepReason> taken =
        ConversionChecks.named(
            ConversionReason.NAMES_TAKEN,
            taken(objects, sets.getFirst()).map(Ref::toString).distinct());
    if (taken.isPresent()) {
      return List.of(taken.get());
    }
    // The server checks a RoleBinding against its Role, which does not exist yet.
    objects.stream()
        .filter(it -> !Meta.kind(it).equals("RoleBinding"))
        .forEach(it -> kube.askToCreate(ref(it), it));
    return ConversionChecks.named(
            ConversionReason.WIDE_SERVICES,
            kube.list(Kind.SERVICE, namespace).stream()
                .filter(service -> sets.stream().anyMatch(it -> selects(service, it)))
                .map(Json::name))
        .stream()
        .toList();
  }

  /** PVCs and a state ConfigMap of earlier config servers would bring another cluster back. */
  private Stream<Ref> taken(List<ObjectNode> objects, JsonNode config) {
    MongoSet servers = MongoSet.of(config).orElseThrow();
    Ref record = Ref.to(Kind.CONFIG_MAP, namespace, DeclaredSet.recordName(servers.name()));
    return Stream.of(
            Stream.concat(objects.stream().map(this::ref), Stream.of(record))
                .filter(it -> kube.find(it).isPresent()),
            kube.list(Kind.PERSISTENT_VOLUME_CLAIM, namespace).stream()
                .map(Json::name)
                .filter(servers::ownsPvc)
                .map(it -> Ref.to(Kind.PERSISTENT_VOLUME_CLAIM, namespace, it)),
            ShardedCluster.find(kube, namespace, Json.name(cluster.set())).stream()
                .flatMap(it -> it.parts().stream())
                .map(it -> it.set().ref()))
        .flatMap(Function.identity());
  }

  private static boolean selects(JsonNode service, JsonNode statefulSet) {
    Map<String, String> labels = new StatefulSetObject(statefulSet).podLabels();
    return PodSelector.of("Service", service).filter(it -> Fields.matches(it, labels)).isPresent();
  }

  /** Creates those that are missing. */
  void create() {
    for (ObjectNode object : cluster.objects()) {
      if (kube.find(ref(object)).isEmpty()) {
        kube.create(ref(object), object);
      }
    }
  }

  /** Lets the coordinator add the set. */
  void releaseHold(ShardedCluster.Part config) {
    annotate(config, AnnotationPatch.remove(Annotations.CLUSTER_HOLD));
  }

  /**
   * Declares the set's users on the config servers. A sidecar writes only the connection Secrets
   * with its set's label.
   */
  void declareUsers(ShardedCluster.Part config) {
    ObjectNode label = Json.object();
    Json.with(label, "metadata", "labels").put(Labels.USERS_OF, config.name());
    cluster
        .users()
        .connections()
        .forEach(it -> kube.patch(Ref.to(Kind.SECRET, namespace, it), label));
    annotate(config, AnnotationPatch.set(cluster.users().texts()));
  }

  private void annotate(ShardedCluster.Part part, AnnotationPatch annotations) {
    kube.patch(part.set().ref(), annotations.against(part.statefulSet()));
  }

  private Ref ref(JsonNode object) {
    return Ref.of(object, namespace).orElseThrow();
  }
}
