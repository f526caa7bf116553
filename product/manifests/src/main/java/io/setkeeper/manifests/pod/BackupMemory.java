package io.setkeeper.manifests.pod;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.template.Container;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The memory limit of the containers that seed a member or test its backups. Their mongod needs as
 * much for each collection as the member's, and has a smaller cache. So the member's limit is
 * enough. Pure. The chart has the same rule.
 */
public final class BackupMemory {
  /** The default limit, which allows the replay of a very large write. */
  public static final String LIMIT = "2560Mi";

  private BackupMemory() {}

  /** The default for members with this limit, which may be empty. */
  public static String limitFor(String member) {
    return bytes(member) > bytes(LIMIT) ? member : LIMIT;
  }

  /** Gives a container with the default limit that of the largest mongod, if it is higher. */
  public static void follow(JsonNode container, List<Container> mongods) {
    if (limit(container).equals(LIMIT)) {
      mongods.stream()
          .map(it -> limitFor(limit(it.tree())))
          .max(Comparator.comparingLong(BackupMemory::bytes))
          .ifPresent(
              it -> Json.with(container.asObject(), "resources", "limits").put("memory", it));
    }
  }

  private static String limit(JsonNode container) {
    return Json.text(container, "resources", "limits", "memory");
  }

  private static long bytes(String amount) {
    return Quantity.parse(amount).orElse(Quantity.NONE).bytes();
  }
}
