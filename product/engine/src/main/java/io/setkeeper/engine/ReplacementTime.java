package io.setkeeper.engine;

import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The estimate of how long the replacement of a pod takes, from how long the pods took to start.
 */
public final class ReplacementTime {
  /** A member hands over and quiesces before its pod ends. */
  private static final Duration END = Duration.ofSeconds(20);

  private static final Duration UNKNOWN = Duration.ofSeconds(40);

  private ReplacementTime() {}

  /** The estimate for one of these pods. */
  public static Duration time(List<JsonNode> pods) {
    return pods.stream()
        .flatMap(ReplacementTime::start)
        .min(Comparator.naturalOrder())
        .orElse(UNKNOWN)
        .plus(END);
  }

  /** The time from a pod's creation until it was ready, as of the last time that it got ready. */
  private static Stream<Duration> start(JsonNode pod) {
    return new PodObject(pod)
        .readySince().stream().map(ready -> Duration.between(Meta.created(pod), ready));
  }
}
