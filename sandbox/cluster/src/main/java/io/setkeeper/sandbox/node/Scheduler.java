package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.sandbox.controller.Change;
import io.setkeeper.sandbox.controller.Note;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The scheduler. It assigns pods to the node as soon as their PVCs are bound, unless the node is
 * cordoned. There is only one node, so node selectors, affinity and resource requests are ignored.
 * Otherwise a set that spreads its pods over several nodes would never start.
 */
final class Scheduler {
  private static final String COMPONENT = "default-scheduler";
  private static final String CORDONED = "0/1 nodes are available: 1 node(s) were unschedulable";

  private Scheduler() {}

  /**
   * The changes that are due now.
   *
   * @param pods all pods
   * @param pvcs all PVCs by namespace/name
   * @param node the node's name
   * @param cordoned whether the node takes no new pods
   */
  static List<List<Change>> decide(
      List<ObjectNode> pods,
      Map<String, ObjectNode> pvcs,
      String node,
      boolean cordoned,
      Instant now) {
    return pods.stream()
        .filter(pod -> Json.text(pod, "spec", "nodeName").isEmpty() && !Json.terminating(pod))
        .map(pod -> cordoned ? unschedulable(pod, CORDONED, now) : one(pod, pvcs, node, now))
        .toList();
  }

  private static List<Change> one(
      ObjectNode pod, Map<String, ObjectNode> pvcs, String node, Instant now) {
    for (String pvc : new PodObject(pod).pvcs()) {
      Optional<ObjectNode> found = Optional.ofNullable(pvcs.get(Json.namespace(pod) + "/" + pvc));
      if (found.isEmpty()) {
        return unschedulable(pod, "persistentvolumeclaim \"%s\" not found".formatted(pvc), now);
      }
      if (!Json.text(found.get(), "status", "phase").equals("Bound")) {
        return unschedulable(
            pod,
            "0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims: " + pvc,
            now);
      }
    }
    ObjectNode changed = pod.deepCopy();
    Json.with(changed, "spec").put("nodeName", node);
    Note note =
        Note.happened(
            pod,
            COMPONENT,
            Note.Type.Normal,
            "Scheduled",
            "Successfully assigned %s to %s".formatted(Meta.key(pod), node));
    return List.of(new Change.Update(changed), new Change.Say(note));
  }

  private static List<Change> unschedulable(ObjectNode pod, String why, Instant now) {
    ObjectNode changed = pod.deepCopy();
    ObjectNode status = Json.with(changed, "status");
    status.put("phase", "Pending");
    PodStatus.condition(status, "PodScheduled", false, "Unschedulable", why, now);
    Change say = new Change.Say(Note.warning(pod, COMPONENT, "FailedScheduling", why));
    boolean known = Json.same(changed.path("status"), pod.path("status"));
    // Every new PVC is unbound for a moment. So the first pass only updates the status, and the
    // Event follows if the next pass finds the PVC still unbound.
    return known ? List.of(say) : List.of(new Change.UpdateStatus(changed));
  }
}
