package io.setkeeper.manifests.json;

import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The labels by which an object around a StatefulSet selects pods. */
public final class PodSelector {
  private PodSelector() {}

  /**
   * The labels that an object wants of a pod. Without labels, it selects every pod. Empty if it
   * selects none, is of another kind, or selects by expressions too.
   */
  public static Optional<Map<String, String>> of(String kind, JsonNode object) {
    return switch (kind) {
      case "Service" ->
          Optional.of(Fields.strings(object, "spec", "selector"))
              .filter(selector -> !selector.isEmpty());
      case "PodDisruptionBudget" -> matchLabels(Json.at(object, "spec", "selector"));
      case "NetworkPolicy" -> matchLabels(Json.at(object, "spec", "podSelector"));
      default -> Optional.empty();
    };
  }

  private static Optional<Map<String, String>> matchLabels(JsonNode selector) {
    return selector.isObject() && selector.path("matchExpressions").isEmpty()
        ? Optional.of(Fields.strings(selector, "matchLabels"))
        : Optional.empty();
  }
}
