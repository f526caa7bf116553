package io.setkeeper.remote.cluster;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The facts about a pod that the commands show.
 *
 * @param ready the number of its ready containers
 * @param status as in kubectl's column STATUS
 * @param decision its sidecar's latest; empty if that is an action, or if the sidecar does not
 *     write its kind
 */
public record PodInfo(
    String name,
    int ready,
    String status,
    List<Container> containers,
    Optional<Decision> decision) {
  /** A pod without a decision. */
  public PodInfo(String name, int ready, String status, List<Container> containers) {
    this(name, ready, status, containers, Optional.empty());
  }

  /**
   * A container and its process.
   *
   * @param pid the process id; empty if the container does not run
   * @param waiting the reason why the container waits, such as CrashLoopBackOff; empty if it does
   *     not wait
   */
  public record Container(String name, OptionalLong pid, int restarts, String waiting) {}

  /** The order of the pods' ordinals: mongo-2 before mongo-10. */
  public static final Comparator<PodInfo> BY_ORDINAL =
      Comparator.<PodInfo>comparingInt(pod -> pod.name().length()).thenComparing(PodInfo::name);

  /** Reads a pod. */
  public static PodInfo of(JsonNode tree) {
    PodObject pod = new PodObject(tree);
    List<String> names = names(tree);
    List<Container> containers =
        names.stream().map(name -> container(name, pod.status(name))).toList();
    return new PodInfo(
        pod.name(),
        (int)
            names.stream()
                .flatMap(name -> pod.status(name).stream())
                .filter(status -> Fields.flag(status, "ready"))
                .count(),
        status(pod, containers),
        containers,
        Decision.lasting(
            Meta.annotation(tree, Annotations.DECISION_KIND),
            Reason.published(
                Meta.annotation(tree, Annotations.RULE),
                Meta.annotation(tree, Annotations.DECISION),
                Meta.annotation(tree, Annotations.REASON))));
  }

  /**
   * The names of the containers, with native sidecars. A native sidecar is an init container with
   * the restart policy {@code Always}. kubectl counts it as a container too.
   */
  private static List<String> names(JsonNode pod) {
    return PodTemplate.ofSpec(pod.path("spec")).allContainers().stream()
        .filter(it -> it.list().equals("containers") || it.isNativeSidecar())
        .map(it -> it.name())
        .toList();
  }

  private static Container container(String name, Optional<ObjectNode> status) {
    return status
        .map(s ->
            new Container(
                name,
                pid(s),
                Fields.number(s, 0, "restartCount"),
                Json.text(s, "state", "waiting", "reason")))
        .orElseGet(() -> new Container(name, OptionalLong.empty(), 0, ""));
  }

  /** The process id in a container's id. The sandbox's node writes it as {@code process://PID}. */
  private static OptionalLong pid(JsonNode status) {
    String id = Json.text(status, "containerID");
    String digits = id.substring(id.lastIndexOf('/') + 1);
    return Json.has(status, "state", "running") && digits.matches("[0-9]{1,18}")
        ? OptionalLong.of(Long.parseLong(digits))
        : OptionalLong.empty();
  }

  private static String status(PodObject pod, List<Container> containers) {
    if (pod.isTerminating()) {
      return "Terminating";
    }
    return containers.stream()
        .map(Container::waiting)
        .filter(waiting -> !waiting.isEmpty())
        .findFirst()
        .orElseGet(pod::phase);
  }

  /** Whether the pod runs and every container is ready. */
  public boolean isReady() {
    return ready == containers.size() && !containers.isEmpty() && status.equals("Running");
  }

  /** The numbers of ready and of all containers, as in kubectl's column READY: {@code 2/2}. */
  public String readiness() {
    return ready + "/" + containers.size();
  }

  /** The restarts of all containers together. */
  public int restarts() {
    return containers.stream().mapToInt(Container::restarts).sum();
  }
}
