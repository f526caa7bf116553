package io.setkeeper.manifests.sharding;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The upper bounds for config servers and routers, which need far less than a large shard. */
final class SmallParts {
  private SmallParts() {}

  /** At most a request of one core, and 4Gi of memory. */
  static void capResources(JsonNode container) {
    cap(Json.at(container, "resources", "requests"), "cpu", "1");
    cap(Json.at(container, "resources", "requests"), "memory", "4Gi");
    cap(Json.at(container, "resources", "limits"), "memory", "4Gi");
  }

  /** At most a volume of 20Gi. */
  static void capStorage(JsonNode pvc) {
    cap(Json.at(pvc, "spec", "resources", "requests"), "storage", "20Gi");
  }

  private static void cap(JsonNode amounts, String resource, String most) {
    Quantity.parse(Json.text(amounts, resource))
        .filter(amount -> amount.compareTo(Quantity.parse(most).orElseThrow()) > 0)
        .ifPresent(_ -> ((ObjectNode) amounts).put(resource, most));
  }
}
