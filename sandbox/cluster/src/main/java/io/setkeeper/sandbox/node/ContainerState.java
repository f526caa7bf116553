package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.json.Json;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import tools.jackson.databind.node.ObjectNode;

/** The state of a container, as in its container status. */
sealed interface ContainerState {
  /** The container is not running yet, or waits for a restart. */
  record Waiting(String reason, String message) implements ContainerState {}

  /** The container is running. */
  record Running(Instant since, long pid) implements ContainerState {}

  /** The container has ended. After a failure, the message may be the end of its log. */
  record Terminated(int exitCode, String message, Instant started, Instant finished, long pid)
      implements ContainerState {}

  /** The JSON of {@code state} or {@code lastState} in a container status. */
  default ObjectNode json() {
    ObjectNode json = Json.object();
    switch (this) {
      case Waiting waiting -> {
        ObjectNode state = json.putObject("waiting").put("reason", waiting.reason());
        if (!waiting.message().isEmpty()) {
          state.put("message", waiting.message());
        }
      }
      case Running running -> json.putObject("running").put("startedAt", time(running.since()));
      case Terminated ended -> {
        ObjectNode state = json.putObject("terminated");
        state.put("exitCode", ended.exitCode());
        state.put("reason", ended.exitCode() == 0 ? "Completed" : "Error");
        if (!ended.message().isEmpty()) {
          state.put("message", ended.message());
        }
        state.put("startedAt", time(ended.started()));
        state.put("finishedAt", time(ended.finished()));
        state.put("containerID", id(ended.pid()));
      }
    }
    return json;
  }

  /** The id of a container, made from its process id. */
  static String id(long pid) {
    return "process://" + pid;
  }

  /** A time in Kubernetes' format, with a precision of seconds. */
  static String time(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
