package io.setkeeper.sandbox.api;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.StatusException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The logs of containers, read from the node's files: {@code <pods>/NAMESPACE/POD/CONTAINER/log},
 * and {@code log.previous} for the previous run. The files have no timestamps, so {@code
 * sinceSeconds}, {@code sinceTime} and {@code timestamps} are refused.
 */
record Logs(ObjectStore store, Path pods) {
  private static final List<String> NOT_HERE = List.of("sinceSeconds", "sinceTime", "timestamps");

  void serve(Exchange exchange, Target target) throws IOException {
    for (String option : NOT_HERE) {
      if (!List.of("", "false").contains(exchange.query(option))) {
        throw StatusException.badRequest(
            "the sandbox stores no timestamps of log lines: it does not support " + option);
      }
    }
    ObjectNode pod = store.get(target.type(), target.namespace(), target.name());
    String container = container(pod, exchange.query("container"));
    boolean previous = exchange.asks("previous");
    Path file =
        pods.resolve(target.namespace())
            .resolve(target.name())
            .resolve(container)
            .resolve(previous ? "log.previous" : "log");
    if (!Files.exists(file)) {
      throw StatusException.badRequest(absent(pod, container, previous));
    }
    String tail = exchange.query("tailLines");
    String limit = exchange.query("limitBytes");
    LogFile log = new LogFile(file);
    long start = tail.isEmpty() ? 0 : log.startOfLast(Queries.number(tail, "tailLines"));
    long most = limit.isEmpty() ? Long.MAX_VALUE : Queries.number(limit, "limitBytes");
    try (OutputStream out = exchange.stream("text/plain")) {
      if (exchange.asks("follow") && !previous) {
        log.follow(start, most, out, () -> runs(target, pod, container));
      } else {
        log.copy(start, most, out);
      }
    }
  }

  private static String container(ObjectNode pod, String asked) {
    List<String> names = names(pod, "containers");
    String name = Json.name(pod);
    if (asked.isEmpty()) {
      if (names.size() == 1) {
        return names.getFirst();
      }
      throw StatusException.badRequest(
          "a container name must be specified for pod %s, choose one of: [%s]"
              .formatted(name, String.join(" ", names)));
    }
    if (!names.contains(asked) && !names(pod, "initContainers").contains(asked)) {
      throw StatusException.badRequest(
          "container %s is not valid for pod %s".formatted(asked, name));
    }
    return asked;
  }

  private static List<String> names(ObjectNode pod, String list) {
    return Fields.objects(pod, "spec", list).stream().map(it -> Json.text(it, "name")).toList();
  }

  private static String absent(ObjectNode pod, String container, boolean previous) {
    if (previous) {
      return "previous terminated container \"%s\" in pod \"%s\" not found"
          .formatted(container, Json.name(pod));
    }
    String waiting =
        new PodObject(pod)
            .status(container)
            .map(status -> Json.text(status, "state", "waiting", "reason"))
            .filter(reason -> !reason.isEmpty())
            .orElse("ContainerCreating");
    return "container \"%s\" in pod \"%s\" is waiting to start: %s"
        .formatted(container, Json.name(pod), waiting);
  }

  /**
   * Whether the log may still grow: the pod is the same one, and its container has not terminated.
   */
  private boolean runs(Target target, ObjectNode pod, String container) {
    return store
        .find(Kinds.POD, target.namespace(), target.name())
        .filter(now -> Json.uid(now).equals(Json.uid(pod)))
        .flatMap(now -> new PodObject(now).status(container))
        .filter(status -> !Json.has(status, "state", "terminated"))
        .isPresent();
  }
}
