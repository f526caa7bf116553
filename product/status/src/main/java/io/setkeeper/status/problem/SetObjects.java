package io.setkeeper.status.problem;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A StatefulSet and the objects around it, as the API server has them at one moment.
 *
 * @param pods by ordinal
 * @param pvcs those that the pods use
 * @param classes the names of all StorageClasses; empty if they may not be read
 * @param events the namespace's Events; empty if they may not be read
 */
public record SetObjects(
    JsonNode statefulSet,
    List<JsonNode> pods,
    List<JsonNode> pvcs,
    List<String> classes,
    List<ObjectEvent> events) {

  private static final Comparator<JsonNode> BY_ORDINAL =
      Comparator.<JsonNode>comparingInt(pod -> Json.name(pod).length()).thenComparing(Json::name);

  public SetObjects {
    pods = pods.stream().sorted(BY_ORDINAL).toList();
    pvcs = List.copyOf(pvcs);
    classes = List.copyOf(classes);
    events = List.copyOf(events);
  }

  /** Reads the objects. Empty if there is no such StatefulSet. */
  public static Optional<SetObjects> read(Kube kube, String namespace, String name) {
    return kube.find(Ref.to(Kind.STATEFUL_SET, namespace, name))
        .map(statefulSet -> read(kube, namespace, statefulSet));
  }

  private static SetObjects read(Kube kube, String namespace, JsonNode statefulSet) {
    List<JsonNode> pods =
        kube.list(Kind.POD, namespace).stream()
            .filter(new StatefulSetObject(statefulSet)::owns)
            .toList();
    Set<String> used =
        pods.stream()
            .flatMap(pod -> new PodObject(pod).pvcs().stream())
            .collect(Collectors.toSet());
    return new SetObjects(
        statefulSet,
        pods,
        kube.listIfAllowed(Kind.PERSISTENT_VOLUME_CLAIM, namespace).orElse(List.of()).stream()
            .filter(pvc -> used.contains(Json.name(pvc)))
            .toList(),
        ifAllowed(kube, Kind.STORAGE_CLASS, "").stream().map(Json::name).toList(),
        ifAllowed(kube, Kind.EVENT, namespace).stream().map(ObjectEvent::of).toList());
  }

  private static List<JsonNode> ifAllowed(Kube kube, Kind type, String namespace) {
    try {
      return kube.list(type, namespace);
    } catch (ApiException notAllowed) {
      return List.of();
    }
  }

  /** The number of pods that the StatefulSet wants. */
  public int replicas() {
    return new StatefulSetObject(statefulSet).replicas();
  }

  /** The StatefulSet's name, as kubectl takes it. */
  String name() {
    return "statefulset/" + Json.name(statefulSet);
  }

  static String name(JsonNode pod) {
    return "pod/" + Json.name(pod);
  }
}
