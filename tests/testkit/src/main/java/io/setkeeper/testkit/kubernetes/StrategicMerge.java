package io.setkeeper.testkit.kubernetes;

import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Kubernetes' strategic merge patch, with the lists and directives that Setkeeper uses. */
public final class StrategicMerge {
  private static final String DIRECTIVE = "$patch";
  private static final String DELETE_FROM = "$deleteFromPrimitiveList/";

  /** The lists that are merged, each with the JSON pointer to an element's merge key. */
  private static final Map<String, String> KEYS =
      Map.of(
          "containers", "/name",
          "initContainers", "/name",
          "volumes", "/name",
          "env", "/name",
          "volumeMounts", "/mountPath",
          "ownerReferences", "/uid",
          "finalizers", "");

  private StrategicMerge() {}

  /** Returns a patched copy of an object. */
  public static ObjectNode patched(ObjectNode object, JsonNode patch) {
    return merge(object.deepCopy(), patch);
  }

  static ObjectNode merge(ObjectNode object, JsonNode patch) {
    patch.forEachEntry((name, value) -> {
      if (name.startsWith(DELETE_FROM)) {
        ArrayNode list = object.withArrayProperty(name.substring(DELETE_FROM.length()));
        value.forEach(it -> list.removeIf(it::equals));
      } else if (value.isNull()) {
        object.remove(name);
      } else if (value.isObject()) {
        merge(object.withObjectProperty(name), value);
      } else if (value.valueStream().anyMatch(it -> it.has(DIRECTIVE))) {
        // Where there is no list yet, Kubernetes takes the directive for an element.
        boolean exists = object.has(name);
        object.set(name, value.deepCopy().asArray().removeIf(it -> exists && it.has(DIRECTIVE)));
      } else if (value.isArray() && KEYS.containsKey(name)) {
        value.forEach(it -> merge(object.withArrayProperty(name), it, KEYS.getOrDefault(name, "")));
      } else {
        object.set(name, value.deepCopy());
      }
    });
    return object;
  }

  private static void merge(ArrayNode list, JsonNode element, String key) {
    for (JsonNode present : list) {
      if (present.at(key).equals(element.at(key))) {
        if (present instanceof ObjectNode object) {
          merge(object, element);
        }
        return;
      }
    }
    list.add(element.isObject() ? merge(list.objectNode(), element) : element);
  }
}
