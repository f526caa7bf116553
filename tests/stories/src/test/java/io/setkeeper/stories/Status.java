package io.setkeeper.stories;

import io.setkeeper.testkit.Cli;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The answers of {@code status -o json}. */
final class Status {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private Status() {}

  /** The status, healthy or not. */
  static JsonNode of(Cli setkeeper) {
    return JsonMapper.shared().readTree(setkeeper.status());
  }

  /**
   * The first status that meets a condition. A single process watches the set, because one process
   * for each status would use most of a small machine.
   */
  static JsonNode await(Cli setkeeper, Predicate<JsonNode> wanted) {
    // A line that is not a status says why there is none. Then the next process tries again.
    Predicate<String> isWanted =
        line -> line.startsWith("{") && wanted.test(JsonMapper.shared().readTree(line));
    String last = "";
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (deadline - System.nanoTime() > 0) {
      Duration left = Duration.ofNanos(deadline - System.nanoTime());
      List<String> lines = setkeeper.linesUntil(isWanted, left, "status", "--watch", "-o", "json");
      last = lines.isEmpty() ? last : lines.getLast();
      if (isWanted.test(last)) {
        return JsonMapper.shared().readTree(last);
      }
    }
    throw new AssertionError("No status met the condition. The last one: " + last);
  }

  /** The first status of a healthy set that also meets a condition. */
  static JsonNode awaitHealthy(Cli setkeeper, Predicate<JsonNode> wanted) {
    return await(setkeeper, status -> status.path("healthy").asBoolean() && wanted.test(status));
  }

  /** The process of a pod's container. */
  static long pid(JsonNode status, String pod, String container) {
    return process(status, pod, container)
        .orElseThrow(() -> new AssertionError(pod + "/" + container + " in " + status));
  }

  /** The process of a pod's container, if it runs. */
  static Optional<Long> process(JsonNode status, String pod, String container) {
    return status
        .path("processes")
        .valueStream()
        .filter(p -> p.path("pod").asString().equals(pod))
        .filter(p -> p.path("container").asString().equals(container))
        .findFirst()
        .map(p -> p.path("pid").asLong());
  }
}
