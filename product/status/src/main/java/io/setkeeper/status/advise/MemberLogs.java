package io.setkeeper.status.advise;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.core.state.Pod;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.mongodb.vitals.WorkloadProbe;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.advise.query.SlowLog;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The reader of the slow operations in the members' logs. */
record MemberLogs(Kube kube, AdviceCommands commands, Probes probes, Instant since) {
  /** Streams the log of a pod's mongod, also of its previous run; empty if it can't be read. */
  Optional<SlowLog> ofPod(JsonNode pod) {
    try {
      SlowLog current = stream(pod, false);
      return Optional.of(SlowLog.merge(List.of(previous(pod, current), current)));
    } catch (ApiException e) {
      probes.missed(
          Json.name(pod),
          "the log",
          e.getMessage(),
          e.isForbidden() ? "Ask for the permission to get pods/log" : "Try again");
      return Optional.empty();
    }
  }

  private SlowLog previous(JsonNode pod, SlowLog current) {
    String finished =
        new PodObject(pod)
            .status(commands.container())
            .map(it -> Json.text(it, "lastState", "terminated", "finishedAt"))
            .orElse("");
    try {
      return finished.isEmpty() || !adjoins(Instant.parse(finished), current, since)
          ? SlowLog.EMPTY
          : stream(pod, true);
    } catch (ApiException e) {
      probes.note("the log of the previous container of %s is gone".formatted(Json.name(pod)));
      return SlowLog.EMPTY;
    }
  }

  /**
   * Whether the previous run's log extends the period without a gap. The kubelet delays a restart
   * by at most five minutes, so a present log that starts much later has been rotated.
   */
  static boolean adjoins(Instant finished, SlowLog current, Instant since) {
    Instant from = current.completeFrom().orElse(finished);
    return !finished.isBefore(since) && from.isBefore(finished.plusSeconds(360));
  }

  /** An earlier line shows that the log reaches back to the start of the period. */
  private SlowLog stream(JsonNode pod, boolean previous) {
    return kube.readLog(
        Ref.to(Kind.POD, Json.namespace(pod), Json.name(pod)),
        commands.container(),
        previous,
        commands.isSandbox() ? Optional.empty() : Optional.of(since.minusSeconds(120)),
        body -> SlowLog.read(body, Json.name(pod), since));
  }

  /**
   * Asks mongod for its last lines, unless the pod's log has some from its present run, or mongod
   * was just silent. The lines of an entry point's temporary mongod are older.
   */
  SlowLog orGetLog(Pod pod, Optional<SlowLog> ofPod, Instant started) {
    if (ofPod.flatMap(SlowLog::period).filter(it -> it.to().isAfter(started)).isPresent()) {
      return ofPod.orElseThrow();
    }
    if (ofPod.isPresent()
        && !probes.ask(pod, "the options", WorkloadProbe::logsElsewhere).orElse(true)) {
      return ofPod.get();
    }
    Optional<List<String>> lines = probes.ask(pod, "the last log lines", WorkloadProbe::log);
    if (lines.isEmpty()) {
      return ofPod.orElse(SlowLog.EMPTY);
    }
    probes.note(
        "%s, so only its last 1,024 lines were read, with getLog"
            .formatted(
                ofPod.isPresent()
                    ? "a mongod does not log to its container's output"
                    : "the log of a mongod is not readable"));
    try {
      byte[] text = (String.join("\n", lines.get()) + "\n").getBytes(UTF_8);
      return SlowLog.read(new ByteArrayInputStream(text), pod.name(), since);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
