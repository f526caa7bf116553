package io.setkeeper.manifests.pod;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.template.Container;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The memory of the containers that seed a member or test its backups. Their mongod needs as much
 * for each collection as the member's, so they get the member's limit if that is higher. Pure. The
 * chart has the same rules.
 */
public final class BackupMemory {
  /** The default limit, which allows the replay of a very large write. */
  public static final String LIMIT = "2560Mi";

  private static final String LIMITS = "limits";
  private static final String REQUESTS = "requests";

  private BackupMemory() {}

  /** The default for members with this limit. */
  public static String limitFor(String member) {
    return bytes(member) > bytes(LIMIT) ? member : LIMIT;
  }

  /** It gets mongod's request too, so that the pod keeps its QoS class, and reserves no more. */
  static void raiseSeed(JsonNode seed, Container mongod) {
    String limit = memory(mongod.tree(), LIMITS);
    if (memory(seed, LIMITS).isEmpty() || bytes(limit) <= bytes(memory(seed, LIMITS))) {
      return;
    }
    String request = memory(mongod.tree(), REQUESTS);
    put(seed, LIMITS, limit);
    put(seed, REQUESTS, request.isEmpty() ? limit : request);
  }

  /** A test with another request than the default, or a lower limit, has the user's resources. */
  public static void raiseRestoreTest(JsonNode test, List<Container> mongods) {
    if (!memory(test, REQUESTS).equals(BackupContainer.MEMORY)
        || bytes(memory(test, LIMITS)) < bytes(LIMIT)) {
      return;
    }
    for (Container mongod : mongods) {
      if (bytes(memory(mongod.tree(), LIMITS)) > bytes(memory(test, LIMITS))) {
        put(test, LIMITS, memory(mongod.tree(), LIMITS));
      }
    }
  }

  private static String memory(JsonNode container, String kind) {
    return Json.text(container, "resources", kind, "memory");
  }

  private static void put(JsonNode container, String kind, String memory) {
    Json.with(container.asObject(), "resources", kind).put("memory", memory);
  }

  private static long bytes(String amount) {
    return Quantity.parse(amount).orElse(Quantity.NONE).bytes();
  }
}
