package io.setkeeper.kubernetes.history;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A set's objects as the watches show them. Comparing two is cheap, because an unchanged object is
 * the same tree.
 *
 * @param isCurrent whether the watches are open
 */
public record WatchedObjects(
    Optional<ObjectNode> statefulSet, List<ObjectNode> pods, boolean isCurrent) {
  /** Before the watches show anything. */
  public static final WatchedObjects NONE = new WatchedObjects(Optional.empty(), List.of(), false);

  /** Since when the pods' sidecars run, by pod. */
  public Map<String, Instant> sidecarStarts() {
    Map<String, Instant> starts = new HashMap<>();
    for (ObjectNode tree : pods) {
      PodObject pod = new PodObject(tree);
      pod.template(ConfigMaps.NONE).allContainers().stream()
          .filter(Container::isSidecar)
          .flatMap(container -> pod.status(container.name()).stream())
          .flatMap(status -> Fields.optional(status, "state", "running", "startedAt").stream())
          .forEach(start -> starts.put(pod.name(), Instant.parse(start)));
    }
    return starts;
  }

  /** The pods' role labels, by pod; empty if they may be out of date. */
  public Optional<Map<String, String>> roles() {
    Map<String, String> roles = new HashMap<>();
    pods.forEach(pod -> roles.put(Json.name(pod), new PodObject(pod).label(Labels.ROLE)));
    return isCurrent ? Optional.of(roles) : Optional.empty();
  }
}
