package io.setkeeper.restore.newset;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A namespace of the user's that gets a restored set. No object that was there is changed or
 * deleted.
 */
final class PreparedNamespace {
  private final Kube kube;
  private final String name;
  private final MongoSet set;

  PreparedNamespace(Kube kube, String name, MongoSet set) {
    this.kube = kube;
    this.name = name;
    this.set = set;
  }

  /**
   * Checks that the set can run here.
   *
   * @throws BlockedException if there is a set of its name, or what such a set has left, or a
   *     Service that would not give the members their names, or a workload with the same labels
   */
  void check(JsonNode statefulSet) {
    List<String> taken =
        Stream.of(existing(statefulSet()), pods(), state())
            .flatMap(Function.identity())
            .map(it -> it.ref().toString())
            .toList();
    if (!taken.isEmpty()) {
      throw new BlockedException(RestoreReason.NAMES_TAKEN.with(set.name(), name, taken));
    }
    Map<String, String> labels = new StatefulSetObject(statefulSet).podLabels();
    if (existing(Ref.to(Kind.SERVICE, name, set.service()))
        .anyMatch(service -> !givesNames(service.object(), labels))) {
      throw new BlockedException(RestoreReason.OTHER_SERVICE.with(name, set.service()));
    }
    Optional<Manifest> sharing = sharing(statefulSet, labels).findFirst();
    if (sharing.isPresent()) {
      throw new BlockedException(
          RestoreReason.SHARED_LABELS.with(name, sharing.get().ref().toString()));
    }
  }

  /**
   * What could take the restored pods for those of another workload. They keep the original's
   * labels, so such a Service would send its clients to the restored data. In the original's
   * namespace, the Services are meant for the set.
   */
  private Stream<Manifest> sharing(JsonNode restored, Map<String, String> labels) {
    List<JsonNode> others = name.equals(set.namespace()) ? List.of() : kube.list(Kind.POD, name);
    return Stream.concat(
        named(Kind.STATEFUL_SET, _ -> true)
            .filter(it -> selects(it.object(), restored) || selects(restored, it.object())),
        named(Kind.SERVICE, _ -> true)
            .filter(it -> serves(it.object(), labels))
            .filter(it -> others.stream().anyMatch(pod -> serves(it.object(), Meta.labels(pod)))));
  }

  private static boolean selects(JsonNode statefulSet, JsonNode other) {
    JsonNode selector = Json.at(statefulSet, "spec", "selector");
    return PodSelector.matches(selector, new StatefulSetObject(other).podLabels());
  }

  private static boolean serves(JsonNode service, Map<String, String> labels) {
    return PodSelector.of("Service", service).filter(it -> Fields.matches(it, labels)).isPresent();
  }

  private static boolean givesNames(JsonNode service, Map<String, String> labels) {
    return Json.text(service, "spec", "clusterIP").equals("None") && serves(service, labels);
  }

  /** Creates the objects that are missing, and returns a line for each object. */
  List<String> create(RestoreManifests restored, RestoreState state) {
    check(restored.statefulSet());
    List<String> report = new ArrayList<>();
    for (Manifest manifest : restored.manifests()) {
      Ref ref = manifest.ref();
      if (!ref.equals(statefulSet()) && kube.find(ref).isPresent()) {
        report.add(ref + " kept");
        continue;
      }
      if (ref.type().equals(Kind.NETWORK_POLICY)) {
        // A policy for all pods would cut off the user's other ones.
        Json.with(manifest.object(), "spec", "podSelector", "matchLabels")
            .setAll(ownLabels(restored));
      }
      boolean isOwn = new RestoreStore(kube).create(state, ref, manifest.object());
      if (!isOwn && ref.equals(statefulSet())) {
        throw new BlockedException(
            RestoreReason.NAMES_TAKEN.with(set.name(), name, List.of(ref.toString())));
      }
      report.add(ref + (isOwn ? " created" : " kept"));
    }
    return report;
  }

  /** The labels of the restored pods. The parts of a cluster may share a policy. */
  private static ObjectNode ownLabels(RestoreManifests restored) {
    ObjectNode labels = PodEditor.of(restored.statefulSet()).labels().deepCopy();
    return labels.has(Labels.CLUSTER) ? labels.retain(Labels.CLUSTER) : labels;
  }

  private Ref statefulSet() {
    return Ref.to(Kind.STATEFUL_SET, name, set.name());
  }

  private Stream<Manifest> pods() {
    return named(Kind.POD, set::owns);
  }

  /** What stays when a StatefulSet is deleted. */
  private Stream<Manifest> state() {
    return Stream.concat(
        named(Kind.PERSISTENT_VOLUME_CLAIM, set::ownsPvc),
        existing(Ref.to(Kind.CONFIG_MAP, name, DeclaredSet.recordName(set.name()))));
  }

  private Stream<Manifest> named(Kind type, Predicate<String> isMeant) {
    return kube.list(type, name).stream()
        .filter(it -> isMeant.test(Json.name(it)))
        .map(it -> new Manifest("", Ref.to(type, name, Json.name(it)), (ObjectNode) it));
  }

  private Stream<Manifest> existing(Ref ref) {
    return kube.find(ref).stream().map(it -> new Manifest("", ref, it));
  }
}
