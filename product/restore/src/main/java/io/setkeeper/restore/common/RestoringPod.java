package io.setkeeper.restore.common;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.StatusConditions;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.repository.RestoreFailure;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.restore.state.ResumeReason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A pod that restores data: a member of a new set, a staging pod, or the worker for collections.
 * Pure.
 *
 * @param pod as the API server shows it; empty if it does not exist
 */
public record RestoringPod(JsonNode pod) {
  /** The exit code of a program that says itself why it has failed. */
  private static final int FAILED = 1;

  /** The reasons for which a container waits that will start. */
  private static final Set<String> STARTING =
      Set.of("", "PodInitializing", "ContainerCreating", "CrashLoopBackOff");

  /** The kubelet repeats these pulls. A registry may throttle, or a new node may not be ready. */
  private static final Set<String> PULLING =
      Set.of("ErrImagePull", "ImagePullBackOff", "RegistryUnavailable");

  /** The reasons of a container that was lost with its node or its runtime. */
  private static final Set<String> LOST = Set.of("Unknown", "ContainerStatusUnknown");

  /** The pod with a name, which need not exist. */
  public static RestoringPod among(List<JsonNode> pods, String name) {
    return new RestoringPod(
        pods.stream().filter(it -> Json.name(it).equals(name)).findFirst().orElseGet(Json::object));
  }

  /** In a pod without a mongod, the restore is a regular container. */
  private List<ObjectNode> containers() {
    return Stream.concat(
            new PodObject(pod).initContainerStatuses().stream(),
            Fields.objects(pod, "status", "containerStatuses").stream()
                .filter(it -> Json.text(it, "name").equals(RestoringContainer.NAME)))
        .toList();
  }

  /** What differs for each run of the container, and so for each log. */
  public String run() {
    return Json.uid(pod) + "/" + restarts();
  }

  /**
   * Whether Kubernetes has stopped the pod. Its StatefulSet creates it again, on the same volume.
   */
  private boolean isEvicted() {
    return Json.terminating(pod)
        || (Json.text(pod, "status", "phase").equals("Failed") && Json.has(pod, "status", "reason"))
        || StatusConditions.has(pod, "DisruptionTarget", "True");
  }

  /** A pod that exceeds its own limit of ephemeral storage would be evicted at every attempt. */
  private Optional<StepReason> exceededLimit() {
    return Fields.optional(pod, "status", "message")
        .filter(it -> it.matches("(?s).*exceed(s|ed) .*limit.*"))
        .map(RestoreReason.FAILED::with);
  }

  /** The error after which the kubelet tries again to pull an image or to start a container. */
  public Optional<StepReason> retriedError() {
    return failedPull()
        .or(() ->
            containers().stream()
                .filter(RestoringPod::mayBeTransient)
                .findFirst()
                .map(it -> waiting(ResumeReason.START_FAILS, it)));
  }

  /** The image of any container that can't be pulled yet. */
  private Optional<StepReason> failedPull() {
    return Stream.concat(
            containers().stream(), Fields.objects(pod, "status", "containerStatuses").stream())
        .filter(it -> PULLING.contains(Json.text(it, "state", "waiting", "reason")))
        .findFirst()
        .map(it ->
            ResumeReason.PULL_FAILS.with(
                Json.text(it, "name"), Json.text(it, "state", "waiting", "message")));
  }

  private Optional<ObjectNode> restore() {
    return containers().stream()
        .filter(status -> Json.text(status, "name").equals(RestoringContainer.NAME))
        .findFirst();
  }

  /** What the pod means for the restore. That may take any time while its container runs. */
  public StepResult result() {
    if (isDone()) {
      return new StepResult.Done(List.of());
    }
    if (isEvicted() && failure().isEmpty()) {
      return new StepResult.Waiting(ResumeReason.EVICTED.with(Json.name(pod)));
    }
    return failure()
        .<StepResult>map(StepResult.Blocked::refused)
        .orElseGet(() ->
            new StepResult.Waiting(
                unscheduled().or(this::retriedError).orElseGet(this::stage), isRunning()));
  }

  /**
   * The same, but a running container may be forgiven its previous attempt, such as one that failed
   * while no command was watching.
   */
  StepResult result(boolean ignoresPastFailure) {
    return ignoresPastFailure && isRunning() && !isEvicted()
        ? new StepResult.Waiting(stage(), true)
        : result();
  }

  public int restarts() {
    return restore().map(it -> Fields.number(it, 0, "restartCount")).orElse(0);
  }

  /** Whether the restore has a log. While its container waits, Kubernetes refuses to read it. */
  public boolean hasLog() {
    return isRunning() || restore().filter(it -> Json.has(it, "state", "terminated")).isPresent();
  }

  /** Whether the data is being restored. */
  public boolean isRunning() {
    return restore().filter(it -> Json.has(it, "state", "running")).isPresent();
  }

  /** Whether the data is restored. */
  public boolean isDone() {
    return restore()
        .filter(it -> Fields.number(it, FAILED, "state", "terminated", "exitCode") == 0)
        .isPresent();
  }

  /** Why the restore has failed, or can't begin; empty if it may still succeed. */
  public Optional<StepReason> failure() {
    if (isEvicted()) {
      return exceededLimit();
    }
    return containers().stream()
        .flatMap(status -> Stream.concat(ends(status), refusal(status)))
        .findFirst();
  }

  /** Whether the restore has refused the pod's volume, because it has data from elsewhere. */
  public boolean hasOtherData() {
    return restore().stream()
        .flatMap(this::ends)
        .anyMatch(RestoreReason.FAILED.with(RestoreProtocol.OTHER_DATA)::equals);
  }

  private Stream<StepReason> ends(ObjectNode status) {
    if (Fields.number(status, FAILED, "state", "terminated", "exitCode") == 0) {
      return Stream.empty();
    }
    return Stream.of("state", "lastState")
        .map(state -> Json.at(status, state, "terminated"))
        .filter(end -> Fields.number(end, 0, "exitCode") != 0)
        .filter(end -> !LOST.contains(Json.text(end, "reason")))
        .map(end -> failure(Json.text(status, "name"), end));
  }

  private StepReason failure(String container, JsonNode end) {
    int code = Fields.number(end, 0, "exitCode");
    String last = Json.text(end, "message").strip().lines().reduce("", (_, later) -> later);
    if (code != FAILED || last.isEmpty()) {
      return RestoreReason.FAILED.with(
          RestoreReason.CONTAINER_ENDED.with(container, code, Json.text(end, "reason")));
    }
    return RestoreFailure.parse(Json.text(end, "message"))
        .map(it -> reason(it, last))
        .orElseGet(() -> RestoreReason.FAILED.with(last));
  }

  private static StepReason reason(RestoreFailure failure, String message) {
    List<String> facts = failure.facts();
    return switch (failure.code()) {
      case OTHER_DATA -> RestoreReason.FAILED.with(RestoreProtocol.OTHER_DATA);
      case SHARDED_DATA -> RestoreReason.SHARDED_DATA.with();
      case UNSAFE_TIME -> RestoreReason.UNSAFE_SECOND.with(facts.getFirst());
      case AMBIGUOUS_LATEST -> RestoreReason.YOUNG_SET.with(facts.getFirst(), facts.getLast());
      case SECOND_BEHIND -> RestoreReason.SECOND_BEHIND.with(facts.getFirst(), facts.getLast());
      case OTHER_VERSION -> RestoreReason.OTHER_RELEASE.with(message, facts.getFirst());
    };
  }

  private static Stream<StepReason> refusal(ObjectNode status) {
    String reason = Json.text(status, "state", "waiting", "reason");
    return STARTING.contains(reason) || PULLING.contains(reason) || mayBeTransient(status)
        ? Stream.empty()
        : Stream.of(RestoreReason.FAILED.with(waiting(RestoreReason.CONTAINER_CANT_START, status)));
  }

  /**
   * The kubelet gives its cache of a Secret or ConfigMap only a second. A busy container runtime
   * times out, and then has the container's name reserved for a while.
   */
  private static boolean mayBeTransient(JsonNode status) {
    JsonNode waiting = Json.at(status, "state", "waiting");
    return Json.text(waiting, "reason").equals("CreateContainerConfigError")
        || Json.text(waiting, "message").matches("(?s).*(deadline exceeded|is reserved).*");
  }

  private static StepReason waiting(StepReason.Code code, JsonNode status) {
    JsonNode waiting = Json.at(status, "state", "waiting");
    return code.with(
        Json.text(status, "name"), Json.text(waiting, "reason"), Json.text(waiting, "message"));
  }

  /** Why no node has the pod, such as a PVC that is pending; empty if one has it. */
  public Optional<StepReason> unscheduled() {
    return StatusConditions.find(pod, "PodScheduled", "False")
        .map(condition -> RestoreReason.UNSCHEDULED.with(Json.text(condition, "message")));
  }

  /** Whether the pod fits on no node, or was not created, as when it exceeds a quota. */
  boolean lacksRoom() {
    return pod.isEmpty()
        || unscheduled()
            .filter(it -> String.valueOf(it.facts().get("cause")).contains("Insufficient "))
            .isPresent();
  }

  /** What the pod does now. It changes only with the pod's progress. */
  public StepReason stage() {
    if (pod.isEmpty()) {
      return RestoreReason.NO_POD.with();
    }
    return containers().stream()
        .filter(status -> !Json.has(status, "state", "terminated"))
        .findFirst()
        .map(status ->
            (Json.has(status, "state", "running")
                    ? RestoreReason.CONTAINER_RUNS
                    : RestoreReason.CONTAINER_WAITS)
                .with(Json.text(status, "name")))
        .orElseGet(RestoreReason.NO_NODE::with);
  }
}
