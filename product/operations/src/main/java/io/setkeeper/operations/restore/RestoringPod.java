package io.setkeeper.operations.restore;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The first pod of a restored set, whose init container restores the data. Pure.
 *
 * @param pod as the API server shows it; empty if it does not exist
 */
record RestoringPod(JsonNode pod) {
  /** The exit code of a program that says itself why it has failed. */
  private static final int FAILED = 1;

  /** The reasons for which a container waits that will start. */
  private static final Set<String> STARTING =
      Set.of("", "PodInitializing", "ContainerCreating", "CrashLoopBackOff");

  private List<ObjectNode> containers() {
    return Fields.objects(pod, "status", "initContainerStatuses");
  }

  private Optional<ObjectNode> restore() {
    return containers().stream()
        .filter(status -> Json.text(status, "name").equals(RestoreManifests.RESTORE))
        .findFirst();
  }

  /** Whether the restore has a log. While its container waits, Kubernetes refuses to read it. */
  boolean hasLog() {
    return isRunning() || restore().filter(it -> Json.has(it, "state", "terminated")).isPresent();
  }

  /** Whether the data is being restored. */
  boolean isRunning() {
    return restore().filter(it -> Json.has(it, "state", "running")).isPresent();
  }

  /** Whether the data is restored. */
  boolean isDone() {
    return restore()
        .filter(it -> Fields.number(it, FAILED, "state", "terminated", "exitCode") == 0)
        .isPresent();
  }

  /** Why the restore has failed, or can't begin; empty if it may still succeed. */
  Optional<String> failure() {
    return containers().stream()
        .flatMap(status -> Stream.concat(ends(status), refusal(status)))
        .findFirst();
  }

  private static Stream<String> ends(ObjectNode status) {
    return Stream.of("state", "lastState")
        .map(state -> Json.at(status, state, "terminated"))
        .filter(end -> Fields.number(end, 0, "exitCode") != 0)
        .map(end -> words(Json.text(status, "name"), end));
  }

  private static String words(String container, JsonNode end) {
    int code = Fields.number(end, 0, "exitCode");
    String last = Json.text(end, "message").strip().lines().reduce("", (_, later) -> later);
    return code == FAILED && !last.isEmpty()
        ? last
        : "the container %s ended with exit code %d (%s)"
            .formatted(container, code, Json.text(end, "reason"));
  }

  private static Stream<String> refusal(ObjectNode status) {
    JsonNode waiting = Json.at(status, "state", "waiting");
    return STARTING.contains(Json.text(waiting, "reason"))
        ? Stream.empty()
        : Stream.of(
            "the container %s can't start: %s: %s"
                .formatted(
                    Json.text(status, "name"),
                    Json.text(waiting, "reason"),
                    Json.text(waiting, "message")));
  }

  /** Why no node has the pod, such as a claim that is pending; empty if one has it. */
  Optional<String> unscheduled() {
    return Fields.objects(pod, "status", "conditions").stream()
        .filter(condition -> Json.text(condition, "type").equals("PodScheduled"))
        .filter(condition -> Json.text(condition, "status").equals("False"))
        .map(condition -> Json.text(condition, "message"))
        .findFirst();
  }

  /** What the pod does now, in words that change only with its progress. */
  String stage() {
    if (pod.isEmpty()) {
      return "there is no pod: a quota or an admission rule may forbid it";
    }
    return containers().stream()
        .filter(status -> !Json.has(status, "state", "terminated"))
        .findFirst()
        .map(
            status ->
                Json.has(status, "state", "running")
                    ? "the container %s runs".formatted(Json.text(status, "name"))
                    : "the container %s waits for its image or a volume"
                        .formatted(Json.text(status, "name")))
        .orElse("the pod waits for a node");
  }
}
