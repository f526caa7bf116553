package io.setkeeper.engine;

import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.cluster.Kube;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The return of a pod template's fields to Helm 4, after a command has changed them. Pure.
 *
 * <p>Helm 4 applies on the server. While Setkeeper manages a field, Helm can't remove it, and
 * changes it only with {@code --force-conflicts}. A field without a manager goes to the next one
 * that applies it. Only a StatefulSet of a chart that stops at outdated values gives up this
 * protection.
 */
final class HelmFields {

  private HelmFields() {}

  /** Whether such a chart has made the StatefulSet, and it was applied on the server. */
  static boolean areReturned(JsonNode statefulSet) {
    return ChartValues.isOfChart(statefulSet)
        && managers(statefulSet).stream()
            .anyMatch(entry -> Json.text(entry, "operation").equals("Apply"));
  }

  /** The patch after which Setkeeper manages nothing in the spec; empty if that is so already. */
  static Optional<ObjectNode> patch(JsonNode statefulSet) {
    List<ObjectNode> entries = managers(statefulSet.deepCopy());
    List<ObjectNode> own =
        entries.stream()
            .filter(entry -> Json.text(entry, "manager").equals(Kube.FIELD_MANAGER))
            .filter(entry -> Json.has(entry, "fieldsV1", "f:spec"))
            .toList();
    own.forEach(entry -> Json.with(entry, "fieldsV1").remove("f:spec"));
    ObjectNode patch = Kube.patchOf(statefulSet);
    Json.with(patch, "metadata").putArray("managedFields").addAll(entries);
    return Optional.of(patch).filter(_ -> !own.isEmpty());
  }

  private static List<ObjectNode> managers(JsonNode statefulSet) {
    return Fields.objects(statefulSet, "metadata", "managedFields");
  }
}
