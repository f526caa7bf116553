package io.setkeeper.web;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.vitals.ServerLoad;
import io.setkeeper.status.StatusReader;
import io.setkeeper.system.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * The latest point of the graphs of load and latency, for all members together. The browser keeps
 * the earlier ones. Used by one thread.
 */
final class LoadRates {
  private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(2);

  private Instant sampledAt = Instant.EPOCH;
  private Map<String, ServerLoad> last = Map.of();
  private Optional<ObjectNode> point = Optional.empty();

  /** The counters by pod, of the members that have answered for the readers' last readings. */
  static Map<String, ServerLoad> sample(List<StatusReader> sets) {
    Map<String, ServerLoad> all = new HashMap<>();
    Parallel.map(sets, LoadRates::sample)
        .forEach(it -> it.forEach(e -> all.put(e.getKey(), e.getValue())));
    return all;
  }

  private static List<Map.Entry<String, ServerLoad>> sample(StatusReader set) {
    var snapshot = set.snapshot();
    var serving =
        snapshot.pods().stream()
            .filter(it ->
                snapshot.mongod(it.name()) instanceof Mongod.InSet in && in.state().readable())
            .toList();
    return Parallel.map(
            serving,
            pod ->
                set.send(pod, (mongods, at) -> mongods.vitals(at).load())
                    .map(it -> Map.entry(pod.name(), it)))
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  /** Takes a sample if one is due. Empty until a member has answered twice in a row. */
  Optional<ObjectNode> point(Instant now, Supplier<Map<String, ServerLoad>> sampler) {
    Duration interval = Duration.between(sampledAt, now);
    if (interval.abs().compareTo(SHORTEST_INTERVAL) < 0) {
      return point;
    }
    Map<String, ServerLoad> sample = sampler.get();
    ObjectNode json = Json.object().put("at", now.getEpochSecond());
    List<String> pods = sample.keySet().stream().filter(last::containsKey).toList();
    for (String kind : List.of("reads", "writes")) {
      long operations = 0;
      long batches = 0;
      long micros = 0;
      for (String pod : pods) {
        ServerLoad.Latency before = total(last, pod, kind);
        ServerLoad.Latency after = total(sample, pod, kind);
        // The counters of a mongod that has restarted begin at zero again.
        if (after.operations() >= before.operations() && after.micros() >= before.micros()) {
          operations += after.operations() - before.operations();
          micros += after.micros() - before.micros();
          batches += kind.equals("reads") ? getMores(sample, pod) - getMores(last, pod) : 0;
        }
      }
      long started = Math.max(0, operations - batches);
      json.putObject(kind)
          .put("perSecond", started * 1000.0 / interval.toMillis())
          .put("millis", started == 0 ? null : (Double) (micros / 1000.0 / operations));
    }
    point = Optional.of(json).filter(_ -> !pods.isEmpty() && interval.isPositive());
    sampledAt = now;
    last = sample;
    return point;
  }

  /** mongod counts each as a read, and the secondaries send about two for each write. */
  private static long getMores(Map<String, ServerLoad> sample, String pod) {
    ServerLoad load = sample.get(pod);
    return load == null ? 0 : load.operations().getOrDefault("getmore", 0L);
  }

  private static ServerLoad.Latency total(Map<String, ServerLoad> sample, String pod, String kind) {
    return Optional.ofNullable(sample.get(pod))
        .map(it -> it.latencies().get(kind))
        .orElse(new ServerLoad.Latency(0, 0));
  }
}
