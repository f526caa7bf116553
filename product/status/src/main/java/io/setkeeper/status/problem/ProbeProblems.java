package io.setkeeper.status.problem;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The problems of containers that run, but fail a probe.
 *
 * @param set the StatefulSet with its Events
 * @param commands the commands that the remedies name
 */
record ProbeProblems(SetObjects set, Commands commands) {
  /** The number of failures after which it is no longer the container's start. */
  private static final int TRIES = 3;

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

  Stream<Problem> of(JsonNode pod) {
    return new PodObject(pod)
        .allStatuses().stream()
            .filter(status -> Json.has(status, "state", "running") && !Fields.flag(status, "ready"))
            .flatMap(status -> of(pod, status).stream());
  }

  private Optional<Problem> of(JsonNode pod, JsonNode status) {
    String container = Json.text(status, "name");
    String begun = Json.text(status, "state", "running", "startedAt");
    int failures =
        set.events().stream()
            .filter(event -> isFailure(event, pod, container, begun))
            .mapToInt(ObjectEvent::count)
            .sum();
    return failure(set, pod, container, begun)
        .filter(_ -> failures >= TRIES)
        .map(
            failure ->
                Problem.of(
                        SetObjects.name(pod),
                        "the container %s is not ready, because its %s"
                            .formatted(container, failure),
                        "Read its log: %s. If it is fine, correct the probe in %s"
                            .formatted(commands.logs(Json.name(pod), container), set.name()))
                    .in(container));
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
