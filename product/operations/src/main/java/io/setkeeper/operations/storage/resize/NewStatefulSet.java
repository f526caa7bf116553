package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The manifest that creates a StatefulSet again with other claim templates. Pure.
 *
 * <p>It is the live object without the fields that only the API server sets. So the new StatefulSet
 * has the same selector and the same pod template, down to the defaults. Its controller finds the
 * template's ControllerRevision again, and replaces no pod. Labels, annotations, owners and the
 * fields' managers stay, so Helm and kubectl manage it as before.
 */
final class NewStatefulSet {

  private static final String POLICY = "persistentVolumeClaimRetentionPolicy";

  private static final List<String> OF_SERVER =
      List.of(
          "uid",
          "resourceVersion",
          "generation",
          "creationTimestamp",
          "selfLink",
          "deletionTimestamp",
          "deletionGracePeriodSeconds");

  /** The finalizers by which a deletion says what happens to the pods. */
  static final List<String> OF_DELETION = List.of("orphan", "foregroundDeletion");

  private NewStatefulSet() {}

  static ObjectNode of(JsonNode live, DesiredVolume wanted) {
    ObjectNode fresh = (ObjectNode) live.deepCopy();
    fresh.remove("status");
    ObjectNode metadata = Json.with(fresh, "metadata");
    metadata.remove(OF_SERVER);
    replace(
        metadata,
        "finalizers",
        Fields.texts(live, "metadata", "finalizers").stream()
            .filter(finalizer -> !OF_DELETION.contains(finalizer))
            .map(Json.MAPPER::<JsonNode>valueToTree)
            .toList());
    replace(
        metadata,
        "managedFields",
        Fields.objects(live, "metadata", "managedFields").stream()
            .filter(manager -> !Json.text(manager, "subresource").equals("status"))
            .<JsonNode>map(manager -> manager)
            .toList());
    String whenDeleted = Json.text(live, "metadata", "annotations", Annotations.WHEN_DELETED);
    if (!whenDeleted.isEmpty()) {
      Json.with(metadata, "annotations").remove(Annotations.WHEN_DELETED);
      Json.with(fresh, "spec", POLICY).put("whenDeleted", whenDeleted);
    }
    wanted.writeInto(fresh);
    return fresh;
  }

  private static void replace(ObjectNode metadata, String list, List<JsonNode> elements) {
    metadata.remove(list);
    if (!elements.isEmpty()) {
      metadata.putArray(list).addAll(elements);
    }
  }

  /** Whether two manifests create the same, whoever manages the fields. */
  static boolean same(JsonNode one, JsonNode other) {
    return Json.same(withoutManagers(one), withoutManagers(other));
  }

  private static JsonNode withoutManagers(JsonNode manifest) {
    ObjectNode copy = (ObjectNode) manifest.deepCopy();
    Json.with(copy, "metadata").remove("managedFields");
    return copy;
  }

  /** The patch with which the deletion of a StatefulSet deletes no PVCs. */
  static ObjectNode releasing(JsonNode live) {
    String former = Json.text(live, "spec", POLICY, "whenDeleted");
    ObjectNode patch = AnnotationPatch.set(Annotations.WHEN_DELETED, former).against(live);
    patch.putObject("spec").putObject(POLICY).put("whenDeleted", "Retain");
    return patch;
  }

  /** Whether the deletion of a StatefulSet deletes its PVCs. */
  static boolean deletesPvcs(JsonNode live) {
    return Json.text(live, "spec", POLICY, "whenDeleted").equals("Delete");
  }
}
