package io.setkeeper.operations;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The changes of the lists in a pod template. Pure.
 *
 * <p>An operation leaves each list in the order that Setkeeper's chart gives it. Otherwise the next
 * {@code helm upgrade} would replace the pods again. So a patch replaces a list as a whole: merged
 * into it, a new element would come first.
 */
public final class PodLists {
  /** The first volume, and the init container, that the chart adds for backups. */
  public static final String BACKUP_PROGRAM = "backup-program";

  /** The chart writes the variables for the login, and then for TLS, after the last of these. */
  private static final Set<String> BEFORE_ACCESS =
      Set.of(
          "MONGO_SIDECAR_POD_LABELS",
          "KUBERNETES_MONGO_SERVICE_NAME",
          "KUBERNETES_CLUSTER_DOMAIN",
          "SETKEEPER_BACKUP_OF",
          "SETKEEPER_BACKUP_EVERY",
          "MONGODB_USERNAME",
          "MONGODB_PASSWORD",
          "SETKEEPER_KEY_FILE");

  private PodLists() {}

  /** An environment variable. */
  public static ObjectNode variable(String name, String value) {
    return Json.object().put("name", name).put("value", value);
  }

  /** A read-only mount of a volume. */
  public static ObjectNode mount(String volume, String folder) {
    return Json.object().put("name", volume).put("mountPath", folder).put("readOnly", true);
  }

  /** Adds variables for the login or for TLS. */
  public static void addAccess(List<ObjectNode> variables, List<ObjectNode> added) {
    int at = 0;
    for (int i = 0; i < variables.size(); i++) {
      at = BEFORE_ACCESS.contains(Json.text(variables.get(i), "name")) ? i + 1 : at;
    }
    variables.addAll(at, added);
  }

  /** Adds an element before the first one with one of these names, or else at the end. */
  public static void addBefore(List<ObjectNode> list, ObjectNode added, String... names) {
    int at = 0;
    while (at < list.size() && !List.of(names).contains(Json.text(list.get(at), "name"))) {
      at++;
    }
    list.add(at, added);
  }

  /** Lets a strategic merge patch set a list to its new elements, if they differ. */
  public static void replace(
      ObjectNode patch, String property, JsonNode now, List<ObjectNode> next) {
    if (Fields.objects(now, property).equals(next)) {
      return;
    }
    if (next.isEmpty()) {
      patch.putNull(property);
      return;
    }
    ArrayNode list = patch.putArray(property);
    // Where there is no list yet, Kubernetes would take this for its first element.
    if (!Fields.objects(now, property).isEmpty()) {
      list.addObject().put("$patch", "replace");
    }
    next.forEach(list::add);
  }
}
