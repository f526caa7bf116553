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

  /** Whether a label selector matches. An empty one matches all labels, and a missing one none. */
  public static boolean matches(JsonNode selector, Map<String, String> labels) {
    return selector.isObject()
        && Fields.matches(Fields.strings(selector, "matchLabels"), labels)
        && Fields.objects(selector, "matchExpressions").stream().allMatch(it -> holds(it, labels));
  }

  /** Whether a NetworkPolicy applies to pods with these labels. An empty selector matches all. */
  public static boolean policyAppliesTo(JsonNode policy, Map<String, String> labels) {
    JsonNode selector = Json.at(policy, "spec", "podSelector");
    return selector.isEmpty() || matches(selector, labels);
  }

  static boolean holds(JsonNode expression, Map<String, String> labels) {
    Optional<String> value = Optional.ofNullable(labels.get(Json.text(expression, "key")));
    boolean isListed = value.filter(Fields.texts(expression, "values")::contains).isPresent();
    return switch (Json.text(expression, "operator")) {
      case "In" -> isListed;
      case "NotIn" -> !isListed;
      case "Exists" -> value.isPresent();
      case "DoesNotExist" -> value.isEmpty();
      default -> false;
    };
  }
}
