package io.setkeeper.restore.inplace;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.restore.inplace.InPlaceState.Volume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The PVCs that a switch creates, and its patches of PVCs and PVs. Pure. */
final class SwitchObjects {
  /** The finalizer that keeps a deleted PVC, so that its pod can't start. */
  static final String FENCE = Labels.IN_PLACE_RESTORE;

  static final String RETAIN = "Retain";
  private static final String POLICY = "persistentVolumeReclaimPolicy";

  private SwitchObjects() {}

  static String volumeName(JsonNode pvc) {
    return Json.text(pvc, "spec", "volumeName");
  }

  /** The UID of a PV's PVC; empty if the PV is only reserved for a name. */
  static String boundUid(JsonNode volume) {
    return Json.text(volume, "spec", "claimRef", "uid");
  }

  static String reclaimPolicy(JsonNode volume) {
    return Json.text(volume, "spec", POLICY);
  }

  static boolean isIn(String phase, JsonNode object) {
    return Json.text(object, "status", "phase").equals(phase);
  }

  static boolean hasFence(JsonNode pvc) {
    return Meta.finalizers(pvc).contains(FENCE);
  }

  /** The finalizers of other controllers. */
  static List<String> foreignFinalizers(JsonNode pvc) {
    return Meta.finalizers(pvc).stream()
        .filter(it -> !it.equals(FENCE) && !it.equals("kubernetes.io/pvc-protection"))
        .toList();
  }

  /**
   * Whether an unfinished snapshot or clone keeps a PVC. Other finalizers can't be awaited: their
   * controllers may remove them only when the PVC is deleted and its pod is gone.
   */
  static boolean isHeld(JsonNode pvc) {
    return Meta.finalizers(pvc).stream()
        .anyMatch(
            it -> it.endsWith("/pvc-as-source-protection") || it.endsWith("/cloning-protection"));
  }

  static String request(JsonNode pvc) {
    return Json.text(pvc, "spec", "resources", "requests", "storage");
  }

  static boolean fits(String request, JsonNode volume) {
    return Quantity.parse(request)
            .orElse(Quantity.NONE)
            .compareTo(Quantity.parse(capacity(volume)).orElse(Quantity.NONE))
        <= 0;
  }

  private static String capacity(JsonNode volume) {
    return Json.text(volume, "spec", "capacity", "storage");
  }

  /** Describes a PV with a member's PVC, without the annotations of their present binding. */
  static Volume describe(Side side, String suffix, JsonNode pvc, JsonNode volume) {
    Map<String, String> annotations = new TreeMap<>(Fields.strings(pvc, "metadata", "annotations"));
    annotations
        .keySet()
        .removeIf(
            it -> it.startsWith("pv.kubernetes.io/") || it.equals(WellKnownKeys.SELECTED_NODE));
    String name = Json.name(pvc);
    return new Volume(
        side,
        Json.name(volume),
        reclaimPolicy(volume),
        name,
        String.join("-", name, side.word(), suffix),
        request(pvc),
        Meta.labels(pvc),
        annotations);
  }

  /** A spare PVC lacks the set's labels, so that no tool prunes it or deletes it with the set. */
  static Write create(String namespace, InPlaceState state, Volume of, JsonNode volume) {
    ObjectNode pvc = pvc(namespace, state.pvcOf(of), of, volume);
    if (of.side() == state.active()) {
      of.labels().forEach(Json.with(pvc, "metadata", "labels")::put);
      of.annotations().forEach(Json.with(pvc, "metadata", "annotations")::put);
    } else {
      Json.with(pvc, "metadata", "labels").put(InPlaceState.LABEL, state.id());
    }
    return new Write.Create(Kind.PERSISTENT_VOLUME_CLAIM, pvc);
  }

  /** A PVC that only occupies a member's name. It asks for a PV that does not exist. */
  static Write placeholder(String namespace, Volume of, JsonNode volume) {
    ObjectNode pvc = pvc(namespace, of.claim(), of, volume);
    Json.with(pvc, "spec").put("storageClassName", "").put("volumeName", "setkeeper-placeholder");
    return new Write.Create(Kind.PERSISTENT_VOLUME_CLAIM, pvc);
  }

  private static ObjectNode pvc(String namespace, String name, Volume of, JsonNode volume) {
    ObjectNode spec =
        volume
            .path("spec")
            .deepCopy()
            .asObject()
            .retain("accessModes", "volumeMode", "volumeAttributesClassName");
    String storageClass =
        Fields.optional(volume, "metadata", "annotations", WellKnownKeys.BETA_STORAGE_CLASS)
            .orElse(Json.text(volume, "spec", "storageClassName"));
    spec.put("storageClassName", storageClass).put("volumeName", of.name());
    // A PVC whose expansion was pending would not bind again.
    Json.with(spec, "resources", "requests")
        .put("storage", fits(of.size(), volume) ? of.size() : capacity(volume));
    return Meta.create("v1", Kind.PERSISTENT_VOLUME_CLAIM.kind(), namespace, name)
        .set("spec", spec);
  }

  static Write delete(JsonNode pvc) {
    return new Write.Delete(Kind.PERSISTENT_VOLUME_CLAIM, pvc);
  }

  static Write addFence(JsonNode pvc) {
    return patchFinalizers(pvc, "finalizers");
  }

  static Write removeFence(JsonNode pvc) {
    return patchFinalizers(pvc, "$deleteFromPrimitiveList/finalizers");
  }

  private static Write patchFinalizers(JsonNode pvc, String field) {
    ObjectNode patch = Kube.patchOf(pvc);
    Json.with(patch, "metadata").putArray(field).add(FENCE);
    return new Write.Patch(Kind.PERSISTENT_VOLUME_CLAIM, Json.name(pvc), patch);
  }

  static Write setReclaimPolicy(JsonNode volume, String policy) {
    ObjectNode patch = Kube.patchOf(volume);
    Json.with(patch, "spec").put(POLICY, policy);
    return new Write.Patch(Kind.PERSISTENT_VOLUME, Json.name(volume), patch);
  }

  /**
   * Reserves a PV for a PVC. Kubernetes may undo a binding that is annotated as its own.
   *
   * @param uid empty for the next PVC of this name
   */
  static Write reserve(JsonNode volume, String namespace, String pvc, Optional<String> uid) {
    ObjectNode patch = Kube.patchOf(volume);
    if (Json.has(volume, "metadata", "annotations")) {
      Json.with(patch, "metadata", "annotations").putNull(WellKnownKeys.BOUND_BY_CONTROLLER);
    }
    ObjectNode reference = Json.with(patch, "spec").put(POLICY, RETAIN).putObject("claimRef");
    reference
        .put("namespace", namespace)
        .put("name", pvc)
        .putNull("resourceVersion")
        .putNull("uid");
    uid.ifPresent(it -> reference.put("uid", it));
    return new Write.Patch(Kind.PERSISTENT_VOLUME, Json.name(volume), patch);
  }
}
