package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.DataFault;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.DiagnosticCode;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.kubernetes.exit.LogLine;
import io.setkeeper.kubernetes.exit.MongodTermination;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.RestartProbe;
import io.setkeeper.repository.RestoreFailure;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The problems of containers that can't start, or that end again and again.
 *
 * @param set the StatefulSet with its pods
 * @param logs returns the log of a run
 * @param commands the commands that the remedies name
 */
record ContainerProblems(SetObjects set, Function<Run, String> logs, RemedyCommands commands) {
  /** The number of restarts after which waiting is of no use. */
  private static final int TRIES = 3;

  /** The usual exit codes after SIGTERM or SIGKILL. */
  private static final Set<Integer> AFTER_A_SIGNAL = Set.of(0, 137, 143);

  /** The causes to which the last lines of the log would add only their effects. */
  private static final Set<DiagnosticCode> EXPLAINED =
      Set.of(
          ExitReason.DAMAGED_DATA,
          ExitReason.DISK_FULL,
          ExitReason.CERTIFICATE,
          ExitReason.KEY_FILE,
          ExitReason.MEMORY);

  /**
   * A run of a container that has ended.
   *
   * @param restarts the number of runs before it
   */
  record Run(String pod, String podUid, String container, int restarts) {}

  Stream<Diagnostic> of(JsonNode pod) {
    return new PodObject(pod).allStatuses().stream().flatMap(status -> of(pod, status).stream());
  }

  private Optional<Diagnostic> of(JsonNode pod, JsonNode status) {
    String container = Json.text(status, "name");
    String message = Json.text(status, "state", "waiting", "message");
    return switch (Json.text(status, "state", "waiting", "reason")) {
      case "ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull" ->
          Optional.of(
              cannotRun(
                  StatusCode.IMAGE_PULL_FAILED,
                  pod,
                  container,
                  message,
                  "Correct the image in %s".formatted(set.name())));
      case "ImageInspectError" ->
          Optional.of(
              cannotRun(
                  StatusCode.IMAGE_PULL_FAILED,
                  pod,
                  container,
                  message,
                  "If the image names no registry, add one in %s, as in docker.io/library/mongo"
                      .formatted(set.name())));
      case "CreateContainerConfigError" ->
          Optional.of(
              cannotRun(
                  StatusCode.CONTAINER_CANNOT_RUN,
                  pod,
                  container,
                  message,
                  "Create the missing Secret, ConfigMap or key, or correct " + set.name()));
      case "CreateContainerError", "RunContainerError" ->
          Optional.of(
              cannotRun(
                  StatusCode.CONTAINER_CANNOT_RUN,
                  pod,
                  container,
                  message,
                  "Correct it in " + set.name()));
      case "CrashLoopBackOff" ->
          shutDownRouter(pod, status, container)
              .or(() -> Optional.of(crash(pod, status, container)));
      default ->
          hasFailedAgain(pod, status)
              ? Optional.of(crash(pod, status, container))
              : Optional.empty();
    };
  }

  /** The kubelet also delays the start of a router that the coordinator has shut down again. */
  private Optional<Diagnostic> shutDownRouter(JsonNode pod, JsonNode status, String container) {
    JsonNode ended = Json.at(status, "lastState", "terminated");
    PodTemplate template = new PodObject(pod).template(ConfigMaps.NONE);
    return Fields.number(ended, -1, "exitCode") == 0
            && template.role().equals(Optional.of(ClusterRole.ROUTER))
            && template.server().filter(it -> it.container().name().equals(container)).isPresent()
            && killingProbe(pod, container, ended).isEmpty()
        ? Optional.of(
            StatusCode.ROUTER_BACKOFF.error(
                SetObjects.name(pod),
                "the router was shut down again, and the kubelet delays its start",
                "Wait. If Setkeeper has restarted it, the config servers' history says why"))
        : Optional.empty();
  }

  /** A kubelet may report a container as terminated for most of the pause before its restart. */
  private static boolean hasFailedAgain(JsonNode pod, JsonNode status) {
    return !Json.terminating(pod)
        && Stream.of("state", "lastState")
            .allMatch(state -> Fields.number(status, 0, state, "terminated", "exitCode") != 0);
  }

  private static Diagnostic cannotRun(
      StatusCode code, JsonNode pod, String container, String why, String remedy) {
    return code.error(
            SetObjects.name(pod),
            "the container %s can't run: %s".formatted(container, why),
            remedy)
        .untilSolved();
  }

  private Diagnostic crash(JsonNode pod, JsonNode status, String container) {
    Run run =
        new Run(Json.name(pod), Json.uid(pod), container, Fields.number(status, 0, "restartCount"));
    JsonNode ended =
        Json.at(
            status, Json.has(status, "state", "terminated") ? "state" : "lastState", "terminated");
    String log = logs.apply(run);
    Diagnostic why =
        killingProbe(pod, container, ended)
            .or(() -> mongod(pod, container, log))
            .orElseGet(() -> other(ended));
    boolean isDamaged = why.is(ExitReason.DAMAGED_DATA);
    Diagnostic problem =
        why.code()
            .error(
                SetObjects.name(pod),
                "the container %s keeps crashing, %s".formatted(container, ExitReason.how(why)),
                "%s\nFull log: %s"
                    .formatted(
                        new MongodRemedies(set, commands).of(new PodObject(pod), why),
                        commands.logs(run.pod(), container)))
            .inContainer(container);
    if (!EXPLAINED.contains(why.code())) {
      problem = problem.withLog(LastLines.of(log.isBlank() ? Json.text(ended, "message") : log));
    }
    // A single bad read may be a fault of the node's memory, which a restart gets past.
    if (isDamaged && run.restarts() > 0 && !Json.terminating(pod)) {
      problem =
          problem.withFault(
              new DataFault(run.pod(), run.podUid(), DataFault.Kind.DAMAGED, why.cause()));
    }
    return run.restarts() >= TRIES ? problem.untilSolved() : problem;
  }

  /**
   * The failure of the probe for which the node has ended the container, if that was the reason.
   */
  private Optional<Diagnostic> killingProbe(JsonNode pod, String container, JsonNode ended) {
    return ProbeProblems.failure(set, pod, container, Json.text(ended, "startedAt"))
        .filter(failure -> !failure.kind().equals("readiness"))
        .filter(failure -> !diedWithItsContainer(pod, container, failure))
        .filter(_ -> wasKilled(pod, container, ended))
        .map(failure ->
            failure.why().contains(RestartProbe.MESSAGE)
                ? ExitReason.KILLED.error(
                    "its sidecar had it restarted after a stall",
                    "Check its volume and its node. The history lists the stalls: "
                        + commands.setkeeper("history", set.name()))
                : ExitReason.KILLED.error(
                    "its " + failure,
                    "Correct the probe, or the endpoint that it checks, in " + set.name()));
  }

  /** The restart probe is always running, so it fails whenever its container exits. */
  private static boolean diedWithItsContainer(
      JsonNode pod, String container, ProbeProblems.Failure failure) {
    return failure.kind().equals("liveness")
        && !failure.why().contains(RestartProbe.MESSAGE)
        && new PodObject(pod)
            .template(ConfigMaps.NONE).containers().stream()
                .anyMatch(it -> it.name().equals(container) && RestartProbe.isIn(it));
  }

  /** A container that crashes while it starts fails its probes too, but they are not the cause. */
  private boolean wasKilled(JsonNode pod, String container, JsonNode ended) {
    Instant begun = ObjectEvent.parse(Json.text(ended, "startedAt"));
    return (AFTER_A_SIGNAL.contains(Fields.number(ended, 0, "exitCode"))
            && !Json.text(ended, "reason").equals("OOMKilled"))
        || ObjectEvent.latest(
                set.events(),
                pod,
                event -> event.reason().equals("Killing") && event.container().equals(container))
            .filter(event -> !event.at().isBefore(begun))
            .isPresent();
  }

  /** The reason for the end of a mongod. The log says more than the pod's status. */
  private static Optional<Diagnostic> mongod(JsonNode pod, String container, String log) {
    return MongodTermination.of(pod)
        .filter(end -> end.container().name().equals(container))
        .map(end -> end.withLog(log).why());
  }

  private Diagnostic other(JsonNode ended) {
    String remedy = "Correct the cause in " + set.name();
    return Json.text(ended, "reason").equals("OOMKilled")
        ? ExitReason.OOM_KILLED.error("it needs more memory than its limit allows", remedy)
        : ExitReason.UNKNOWN.error("exit code " + Fields.number(ended, 0, "exitCode"), remedy);
  }

  /**
   * The lines of a log that say why a program has ended: its last errors, or else its last lines. A
   * mongod writes dozens of lines between its error and its end. Pure.
   */
  static final class LastLines {
    private static final int LINES = 3;
    private static final int LONGEST = 400;

    private LastLines() {}

    static List<String> of(String log) {
      List<String> all =
          log.lines()
              .filter(line -> !line.isBlank() && !LogLine.of(line).isDump())
              .filter(line -> !line.contains(RestoreFailure.PREFIX))
              .toList();
      List<String> errors = all.stream().flatMap(line -> error(line).stream()).distinct().toList();
      List<String> relevant = errors.isEmpty() ? all : errors;
      return relevant.subList(Math.max(0, relevant.size() - LINES), relevant.size()).stream()
          .map(LastLines::cut)
          .toList();
    }

    /** The error in a line of mongod's log or of the sidecar's. */
    private static Optional<String> error(String line) {
      if (line.contains("Z ERROR ") || line.contains("\"level\":\"ERROR\"")) {
        return Optional.of(line);
      }
      LogLine entry = LogLine.of(line);
      return entry.isError() ? Optional.of(entry.text()) : Optional.empty();
    }

    private static String cut(String line) {
      return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "…";
    }
  }
}
