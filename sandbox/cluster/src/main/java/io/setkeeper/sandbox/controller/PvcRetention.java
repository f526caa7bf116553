package io.setkeeper.sandbox.controller;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code persistentVolumeClaimRetentionPolicy} of a StatefulSet. With {@code whenDeleted:
 * Delete} the set owns the PVC. With {@code whenScaled: Delete} a scaled-down pod owns its PVC. The
 * garbage collector then deletes the PVC with its owner. Both policies default to Retain, which
 * gives the PVC no owner.
 */
final class PvcRetention {
  private PvcRetention() {}

  /** Updates for the PVCs whose owners do not match the policy. */
  static List<Change> changes(SetView view) {
    List<Change> changes = new ArrayList<>();
    for (ObjectNode pvc : view.pvcs().values()) {
      ordinalOf(view, pvc)
          .ifPresent(ordinal -> corrected(view, pvc, ordinal).ifPresent(changes::add));
    }
    return changes;
  }

  private static OptionalInt ordinalOf(SetView view, ObjectNode pvc) {
    for (ObjectNode template : view.claimTemplates()) {
      String prefix = Json.name(template) + "-";
      if (Json.name(pvc).startsWith(prefix)) {
        ObjectNode pod = Meta.create("v1", "Pod", "", Json.name(pvc).substring(prefix.length()));
        OptionalInt ordinal = view.ordinal(pod);
        if (ordinal.isPresent()) {
          return ordinal;
        }
      }
    }
    return OptionalInt.empty();
  }

  private static Optional<Change> corrected(SetView view, ObjectNode pvc, int ordinal) {
    Optional<ObjectNode> pod = view.pod(ordinal);
    boolean superfluous = !view.wants(ordinal);
    if (superfluous && pod.isEmpty()) {
      return Optional.empty();
    }
    boolean bySet = deletes(view, "whenDeleted");
    boolean byPod = deletes(view, "whenScaled") && superfluous;
    ArrayNode owners = Json.array();
    Meta.owners(pvc).stream().filter(o -> !isOwn(view, o)).forEach(owners::add);
    if (byPod) {
      pod.ifPresent(p -> owners.add(Meta.reference(p, false)));
    } else if (bySet) {
      owners.add(Meta.reference(view.set(), false));
    }
    if (Json.terminating(pvc) || uids(owners).equals(uids(Meta.owners(pvc)))) {
      return Optional.empty();
    }
    ObjectNode changed = pvc.deepCopy();
    Json.with(changed, "metadata").set("ownerReferences", owners);
    return Optional.of(new Change.Update(changed));
  }

  private static boolean deletes(SetView view, String when) {
    return Json.text(view.set(), "spec", "persistentVolumeClaimRetentionPolicy", when)
        .equals("Delete");
  }

  /**
   * Whether the owner is the set or one of its pods. The policy adds and removes only these owners.
   */
  private static boolean isOwn(SetView view, ObjectNode owner) {
    String uid = Json.text(owner, "uid");
    return uid.equals(Json.uid(view.set()))
        || view.own().stream().anyMatch(p -> Json.uid(p).equals(uid));
  }

  private static List<String> uids(Iterable<? extends JsonNode> owners) {
    List<String> uids = new ArrayList<>();
    owners.forEach(o -> uids.add(Json.text(o, "uid")));
    return uids;
  }
}
