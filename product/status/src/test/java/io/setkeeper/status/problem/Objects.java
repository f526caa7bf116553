package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The objects of a StatefulSet {@code tea} for the tests of this package. */
final class Objects {
  /** The commands of a sandbox that is not the default one. */
  static final RemedyCommands COMMANDS = new RemedyCommands(new DirectoryTarget(), "default");

  private static final YAMLMapper YAML = new YAMLMapper();

  private Objects() {}

  static JsonNode statefulSet(int replicas, String service) {
    return read(
        "{metadata: {name: tea, uid: tea}, spec: {replicas: %d, serviceName: %s}}"
            .formatted(replicas, service));
  }

  /** The pod {@code tea-0} with this status. */
  static JsonNode pod(String status) {
    return read("{metadata: {name: tea-0, uid: tea-0}, status: {" + status + "}}");
  }

  /** An Event about the object with this name. */
  static ObjectEvent event(String about, String reason, String message) {
    return ObjectEvent.of(
        read(
            ("{involvedObject: {uid: %s, fieldPath: 'spec.containers{mongod}'}, type: Warning,"
                    + " source: {component: setkeeper}, reason: %s, count: 3,"
                    + " lastTimestamp: '2026-12-01T12:00:00Z'}")
                .formatted(about, reason),
            message));
  }

  private static JsonNode read(String yaml, String message) {
    return Json.parse(read(yaml).toString()).put("message", message);
  }

  static JsonNode read(String yaml) {
    return YAML.readTree(yaml);
  }

  static SetObjects set(List<JsonNode> pods, ObjectEvent... events) {
    return new SetObjects(
        statefulSet(1, "tea"), pods, List.of(), List.of("standard"), List.of(events));
  }

  static List<String> causes(Stream<Diagnostic> problems) {
    return problems.map(problem -> problem.object() + ": " + problem.cause()).toList();
  }
}
