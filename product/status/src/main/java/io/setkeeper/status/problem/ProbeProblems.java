package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The problems of containers that run, but fail a probe. Probes also fail while a container starts
 * or ends, and that is no problem.
 *
 * @param set the StatefulSet with its Events
 * @param commands the commands that the remedies name
 * @param now the time from which a container's age is judged
 */
record ProbeProblems(SetObjects set, RemedyCommands commands, Instant now) {
  /** The number of failures that are no accident. */
  private static final int TRIES = 3;

  /** How long a container may need for a normal start. */
  private static final Duration START = Duration.ofMinutes(1);

  private static final Pattern MESSAGE =
      Pattern.compile("(\\w+) probe (?:failed|errored)[^:]*: (.*)", Pattern.DOTALL);

  /**
   * A failed probe.
   *
   * @param kind {@code readiness}, {@code liveness} or {@code startup}
   */
  record Failure(String kind, String why) {
    @Override
    public String toString() {
      return "%s probe fails: %s".formatted(kind, why.strip());
    }
  }

  Stream<Diagnostic> of(JsonNode pod) {
    return new PodObject(pod)
        .allStatuses().stream()
            .filter(status -> Json.has(status, "state", "running") && !Fields.flag(status, "ready"))
            .filter(status -> !Json.terminating(pod) && !isStarting(status))
            .flatMap(status -> of(pod, status).stream());
  }

  private boolean isStarting(JsonNode status) {
    Instant begun = ObjectEvent.parse(Json.text(status, "state", "running", "startedAt"));
    return now.isBefore(begun.plus(START));
  }

  private Optional<Diagnostic> of(JsonNode pod, JsonNode status) {
    String container = Json.text(status, "name");
    String begun = Json.text(status, "state", "running", "startedAt");
    int failures =
        set.events().stream()
            .filter(event -> isFailure(event, pod, container, begun))
            .mapToInt(ObjectEvent::count)
            .sum();
    return failure(set, pod, container, begun)
        // A startup probe has a limit of its own, after which the container is ended.
        .filter(failure -> failures >= TRIES && !failure.kind().equals("startup"))
        .map(failure ->
            StatusCode.PROBE_FAILED
                .error(
                    SetObjects.name(pod),
                    "the container %s is not ready, because its %s".formatted(container, failure),
                    remedy(pod, container, failure))
                .inContainer(container));
  }

  /** A mongod may replay its journal for long, and a new member copies all data. */
  private String remedy(JsonNode pod, String container, Failure failure) {
    String log = commands.logs(Json.name(pod), container);
    boolean isSidecar =
        new PodObject(pod)
            .template(ConfigMaps.NONE).sidecars().stream()
                .anyMatch(sidecar -> sidecar.name().equals(container));
    if (isSidecar && failure.why().contains("statuscode: 503")) {
      return "The sidecar is waiting for its member to become ready. Its log has the reason: "
          + log;
    }
    return failure.why().toLowerCase(Locale.ROOT).matches("(?s).*(connection |econn)refused.*")
        ? "Nothing listens on the probe's port yet. Its log shows whether it is still starting: "
            + log
        : "Read its log: %s. If it has started and is fine, correct the probe in %s"
            .formatted(log, set.name());
  }

  /** The latest failure of a container's probes in the run that began at this time. */
  static Optional<Failure> failure(SetObjects set, JsonNode pod, String container, String begun) {
    return ObjectEvent.latest(set.events(), pod, event -> isFailure(event, pod, container, begun))
        .map(event -> MESSAGE.matcher(event.message()))
        .filter(Matcher::matches)
        .map(found -> new Failure(found.group(1).toLowerCase(Locale.ROOT), found.group(2)));
  }

  private static boolean isFailure(
      ObjectEvent event, JsonNode pod, String container, String begun) {
    return event.reason().equals("Unhealthy")
        && event.uid().equals(Json.uid(pod))
        && event.container().equals(container)
        && !event.at().isBefore(ObjectEvent.parse(begun));
  }
}
