package io.setkeeper.manifests.json;

import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Accessors for {@code status.conditions}, which has at most one condition of each type. */
public final class StatusConditions {
  private StatusConditions() {}

  public static Optional<ObjectNode> find(JsonNode object, String type) {
    return Fields.objects(object, "status", "conditions").stream()
        .filter(it -> Json.text(it, "type").equals(type))
        .findFirst();
  }

  /** The condition of this type, if its status is True, False or Unknown, as given. */
  public static Optional<ObjectNode> find(JsonNode object, String type, String status) {
    return find(object, type).filter(it -> Json.text(it, "status").equals(status));
  }

  public static boolean has(JsonNode object, String type, String status) {
    return find(object, type, status).isPresent();
  }
}
