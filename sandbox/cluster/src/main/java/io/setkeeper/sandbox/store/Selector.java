package io.setkeeper.sandbox.store;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A filter for objects. */
@FunctionalInterface
public interface Selector extends Predicate<ObjectNode> {
  /** Selects all objects. */
  Selector ALL = object -> true;

  /** Selects the objects that have all these labels. */
  static Selector labels(Map<String, String> labels) {
    return object ->
        labels.entrySet().stream()
            .allMatch(one -> label(one.getKey(), List.of(one.getValue()), true).test(object));
  }

  /**
   * A selector for one label. An object without the label matches {@code notin} and {@code !=}, but
   * never {@code in} or {@code =}.
   */
  static Selector label(String key, List<String> values, boolean within) {
    return object -> {
      JsonNode value = Json.at(object, "metadata", "labels").path(key);
      return (value.isString() && values.contains(value.asString())) == within;
    };
  }

  /** Selects the objects that have this label with any value, or those that don't have it. */
  static Selector hasLabel(String key, boolean wanted) {
    return object -> Json.at(object, "metadata", "labels").has(key) == wanted;
  }

  /**
   * The selector of a field with {@code matchLabels} and {@code matchExpressions}. An empty one
   * selects all objects; a missing one or an unknown operator selects none.
   */
  static Selector of(JsonNode selector) {
    Selector labels = labels(Fields.strings(selector, "matchLabels"));
    List<Selector> expressions =
        Fields.objects(selector, "matchExpressions").stream().map(Selector::expression).toList();
    return object ->
        selector.isObject()
            && labels.test(object)
            && expressions.stream().allMatch(one -> one.test(object));
  }

  private static Selector expression(JsonNode expression) {
    String key = Json.text(expression, "key");
    return switch (Json.text(expression, "operator")) {
      case "In" -> label(key, Fields.texts(expression, "values"), true);
      case "NotIn" -> label(key, Fields.texts(expression, "values"), false);
      case "Exists" -> hasLabel(key, true);
      case "DoesNotExist" -> hasLabel(key, false);
      default -> _ -> false;
    };
  }
}
