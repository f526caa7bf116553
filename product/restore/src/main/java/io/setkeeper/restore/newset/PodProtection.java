package io.setkeeper.restore.newset;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.EvictionAnnotations;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@link EvictionAnnotations} on the pods of a set while it is restored. They are not in the
 * pod template, because their removal would then restart the members. The restore also works
 * without them, so a refused request is no failure.
 */
public final class PodProtection {

  private final Kube kube;
  private final Set<String> seen = new HashSet<>();

  public PodProtection(Kube kube) {
    this.kube = kube;
  }

  public void add(JsonNode pod) {
    Map<String, String> missing = new TreeMap<>(EvictionAnnotations.ALL);
    missing.keySet().removeIf(it -> !Meta.annotation(pod, it).isEmpty());
    if (!missing.isEmpty() && seen.add(Json.uid(pod))) {
      ObjectNode annotations =
          Json.object().put(Annotations.ADDED_BY_RESTORE, String.join(",", missing.keySet()));
      missing.forEach(annotations::put);
      patch(pod, annotations);
    }
  }

  public void remove(JsonNode pod) {
    String added = Meta.annotation(pod, Annotations.ADDED_BY_RESTORE);
    if (!added.isEmpty()) {
      ObjectNode annotations = Json.object().putNull(Annotations.ADDED_BY_RESTORE);
      EvictionAnnotations.ALL.keySet().stream()
          .filter(added::contains)
          .forEach(annotations::putNull);
      patch(pod, annotations);
    }
  }

  private void patch(JsonNode pod, ObjectNode annotations) {
    ObjectNode patch = Json.object();
    Json.with(patch, "metadata").set("annotations", annotations);
    try {
      kube.patch(Ref.to(Kind.POD, Json.namespace(pod), Json.name(pod)), patch);
    } catch (ApiException _) {
      // The pod is gone, or the user may not patch it.
    }
  }
}
