package io.setkeeper.stories;

import io.setkeeper.testkit.Cli;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The answers of {@code status -o json}. */
final class Status {
  private Status() {}

  /** The status, healthy or not. */
  static JsonNode of(Cli setkeeper) {
    return JsonMapper.shared().readTree(setkeeper.status());
  }

  /** The first status that meets a condition. */
  static JsonNode await(Cli setkeeper, Predicate<JsonNode> wanted) {
    JsonMapper json = JsonMapper.shared();
    return json.readTree(setkeeper.awaitStatus(line -> wanted.test(json.readTree(line))));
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
