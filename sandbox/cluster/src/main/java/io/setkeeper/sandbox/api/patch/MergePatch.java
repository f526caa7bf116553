package io.setkeeper.sandbox.api.patch;

import io.setkeeper.manifests.json.Json;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** JSON Merge Patch (RFC 7386). */
final class MergePatch {
  private MergePatch() {}

  static ObjectNode merge(ObjectNode patch, ObjectNode target) {
    for (Map.Entry<String, JsonNode> change : patch.properties()) {
      String property = change.getKey();
      switch (change.getValue()) {
        case JsonNode value when value.isNull() -> target.remove(property);
        case ObjectNode value -> merge(value, Json.with(target, property));
        case JsonNode value -> target.set(property, value.deepCopy());
      }
    }
    return target;
  }
}
