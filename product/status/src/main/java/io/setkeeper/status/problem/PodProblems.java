package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The problems of pods that are missing, or that get no node. Pure. */
final class PodProblems {
  private static final Pattern ALL_CORDONED =
      Pattern.compile("0/(\\d+) nodes are available: \\1 node\\(s\\) were unschedulable");

  private PodProblems() {}

  /** The problem of a StatefulSet with too few pods. */
  static Optional<Diagnostic> missing(SetObjects set) {
    // A later success means that the failure is over.
    return ObjectEvent.latest(
            set.events(),
            set.statefulSet(),
            event -> event.reason().matches("FailedCreate|SuccessfulCreate"))
        .filter(event -> event.warning() && set.pods().size() < set.replicas())
        .map(event ->
            StatusCode.POD_NOT_CREATED.error(
                set.name(),
                "a pod can't be created: " + event.message(),
                "After you fix the cause, Kubernetes creates the pod"));
  }

  /**
   * The problem of a pod that no node takes. It also waits for the volumes of its PVCs, and these
   * have problems of their own.
   */
  static Optional<Diagnostic> unscheduled(SetObjects set, JsonNode pod, RemedyCommands commands) {
    return Fields.objects(pod, "status", "conditions").stream()
        .filter(condition -> Json.text(condition, "reason").equals("Unschedulable"))
        .map(condition -> Json.text(condition, "message"))
        .filter(why -> !why.contains("unbound immediate PersistentVolumeClaims"))
        .findFirst()
        .map(why ->
            StatusCode.POD_UNSCHEDULABLE.error(
                SetObjects.name(pod),
                "the pod can't be scheduled: " + why,
                remedy(set, why, commands)));
  }

  private static String remedy(SetObjects set, String why, RemedyCommands commands) {
    return ALL_CORDONED.matcher(why).lookingAt()
        ? "Uncordon a node: " + commands.uncordon()
        : ("Change the resource requests or scheduling constraints of %s, or add a node that"
                + " meets them")
            .formatted(set.name());
  }
}
