package io.setkeeper.kubernetes.snapshot;

import io.setkeeper.core.backup.SnapshotAnswer;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.StatusConditions;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What the status of a VolumeSnapshot, or of the pod that saves it, means for a step. Pure. */
final class SnapshotStatus {
  /** The exit code of a program that says itself why it has failed. */
  private static final int FAILED = 1;

  private static final Set<String> STARTING = Set.of("", "PodInitializing", "ContainerCreating");

  private SnapshotStatus() {}

  /** The storage sets {@code creationTime} when later writes can no longer reach the snapshot. */
  static SnapshotAnswer cut(JsonNode snapshot) {
    return Json.has(snapshot, "status", "creationTime")
        ? SnapshotAnswer.DONE
        : pending(snapshot, "the storage system has not taken the snapshot");
  }

  static SnapshotAnswer ready(JsonNode snapshot) {
    return Fields.flag(snapshot, "status", "readyToUse")
        ? SnapshotAnswer.DONE
        : pending(snapshot, "the snapshot is not ready");
  }

  /** The snapshot controller tries again after an error, and removes it when it succeeds. */
  private static SnapshotAnswer pending(JsonNode snapshot, String what) {
    return Fields.optional(snapshot, "status", "error", "message")
        .map(error -> SnapshotAnswer.troubled(what + ": " + error))
        .orElseGet(() -> SnapshotAnswer.waiting(what));
  }

  static SnapshotAnswer started(JsonNode pod) {
    JsonNode state = state(pod);
    if (state.has("running") || state.has("terminated")) {
      return SnapshotAnswer.DONE;
    }
    return failure(pod)
        .orElseGet(() ->
            SnapshotAnswer.waiting(
                "%s has not started%s"
                    .formatted(named(pod), obstacle(pod).map(": "::concat).orElse(""))));
  }

  /** The container decides, not the pod's phase: a webhook may add one that never ends. */
  static SnapshotAnswer finished(JsonNode pod) {
    if (Fields.number(state(pod), FAILED, "terminated", "exitCode") == 0) {
      return SnapshotAnswer.DONE;
    }
    return failure(pod)
        .orElseGet(
            () -> SnapshotAnswer.waiting(named(pod) + " uploads and verifies the base backup"));
  }

  /** The name of the container that saves the base backup. */
  static String container(JsonNode pod) {
    return PodTemplate.ofSpec(pod.path("spec")).backup().map(Container::name).orElse("");
  }

  private static JsonNode state(JsonNode pod) {
    return statuses(pod)
        .filter(status -> Json.text(status, "name").equals(container(pod)))
        .map(status -> status.path("state"))
        .findFirst()
        .orElseGet(Json::object);
  }

  private static Optional<SnapshotAnswer> failure(JsonNode pod) {
    // The kubelet does not delete a pod that it stops. It omits this condition if the pod is at
    // fault.
    if (StatusConditions.has(pod, "DisruptionTarget", "True")) {
      return Optional.of(SnapshotAnswer.deleted(named(pod)));
    }
    boolean hasFailed = Json.text(pod, "status", "phase").equals("Failed");
    return Fields.optional(pod, "status", "message")
        .filter(_ -> hasFailed)
        .or(() -> statuses(pod).flatMap(status -> end(status).stream()).findFirst())
        .or(() -> Optional.of("Kubernetes gives no reason").filter(_ -> hasFailed))
        .map(why -> SnapshotAnswer.failed("%s has failed: %s".formatted(named(pod), why)));
  }

  private static Optional<String> end(JsonNode status) {
    JsonNode end = Json.at(status, "state", "terminated");
    int code = Fields.number(end, 0, "exitCode");
    String last = Json.text(end, "message").strip().lines().reduce("", (_, later) -> later);
    if (code == 0) {
      return Optional.empty();
    }
    return Optional.of(
        code == FAILED && !last.isEmpty()
            ? last
            : "container %s terminated with exit code %d (%s)"
                .formatted(Json.text(status, "name"), code, Json.text(end, "reason")));
  }

  private static Optional<String> obstacle(JsonNode pod) {
    Stream<String> unscheduled =
        StatusConditions.find(pod, "PodScheduled").stream()
            .flatMap(condition -> Fields.optional(condition, "message").stream());
    Stream<String> waiting =
        statuses(pod)
            .map(status -> Json.at(status, "state", "waiting"))
            .filter(state -> !STARTING.contains(Json.text(state, "reason")))
            .map(state -> (Json.text(state, "reason") + " " + Json.text(state, "message")).strip());
    return Stream.concat(unscheduled, waiting).findFirst();
  }

  private static Stream<ObjectNode> statuses(JsonNode pod) {
    return Stream.of("initContainerStatuses", "containerStatuses")
        .flatMap(list -> Fields.objects(pod, "status", list).stream());
  }

  private static String named(JsonNode pod) {
    return SnapshotApi.Resource.POD.named(Json.name(pod));
  }
}
