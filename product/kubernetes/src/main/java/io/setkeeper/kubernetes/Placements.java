package io.setkeeper.kubernetes;

import io.setkeeper.core.state.Placement;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.StatusConditions;
import io.setkeeper.manifests.model.PodObject;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The reader of what a pod's own status shows of its node. */
public final class Placements {
  /** The scheduler's words for nodes that can't reach a pod's volume, in its several releases. */
  private static final Pattern OUT_OF_REACH =
      Pattern.compile(
          "volume node affinity conflict|PersistentVolume's node affinity|no available volume zone"
              + "|\\[VolumeBinding]|nodeinfo not found");

  /**
   * Its words for a node that works, and is cordoned, full or ruled out by other pods. That may be
   * the volume's node.
   */
  private static final Pattern BUSY =
      Pattern.compile(
          "were unschedulable|Insufficient |Too many pods|anti-affinity|topology spread");

  /** The taints of a failed node. Newer releases no longer name taints in the message. */
  private static final Pattern FAILED =
      Pattern.compile("node\\.kubernetes\\.io/(unreachable|not-ready|out-of-service)");

  private Placements() {}

  /** The placement of a pod. */
  public static Placement of(PodObject pod) {
    return new Placement(pod.node(), unreportedSince(pod), deadline(pod), strandedSince(pod));
  }

  /**
   * When a node stops reporting, the node controller sets {@code Ready} of its pods to False, and
   * changes nothing else (source: MarkPodsNotReady in pkg/controller/util/node). A kubelet does
   * that only together with {@code ContainersReady}, or for a readiness gate (source:
   * pkg/kubelet/status/generate.go). The eviction leaves both conditions as they are.
   */
  private static Optional<Instant> unreportedSince(PodObject pod) {
    return StatusConditions.find(pod.tree(), "Ready", "False")
        .filter(_ -> pod.node().isPresent() && pod.condition("ContainersReady").isPresent())
        .filter(ready -> !Json.text(ready, "reason").equals("ReadinessGatesNotReady"))
        .flatMap(ready -> time(ready, "lastTransitionTime"));
  }

  /** A finalizer can keep a pod that has ended. That says nothing about its node. */
  private static Optional<Instant> deadline(PodObject pod) {
    boolean runs = pod.allStatuses().stream().anyMatch(it -> Json.has(it, "state", "running"));
    return pod.node().isPresent() && runs && !pod.hasEnded()
        ? time(pod.tree(), "metadata", "deletionTimestamp")
        : Optional.empty();
  }

  private static Optional<Instant> strandedSince(PodObject pod) {
    return StatusConditions.find(pod.tree(), "PodScheduled", "False")
        .filter(condition -> pod.node().isEmpty() && isStranded(Json.text(condition, "message")))
        .flatMap(condition -> time(condition, "lastTransitionTime"));
  }

  private static boolean isStranded(String why) {
    return OUT_OF_REACH.matcher(why).find()
        && (FAILED.matcher(why).find() || !BUSY.matcher(why).find());
  }

  private static Optional<Instant> time(JsonNode object, String... path) {
    try {
      return Fields.optional(object, path).map(Instant::parse);
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
