package io.setkeeper.mongodb.vitals;

import java.util.Map;
import java.util.Optional;

/**
 * The load of a mongod. The counters begin at zero when it starts.
 *
 * @param operations the number of operations by type, such as {@code insert}
 * @param latencies by type, such as {@code reads}
 * @param cache empty if the storage engine is not WiredTiger
 */
public record ServerLoad(
    long connections,
    long availableConnections,
    Map<String, Long> operations,
    Map<String, Latency> latencies,
    Optional<Cache> cache) {
  public ServerLoad {
    operations = Map.copyOf(operations);
    latencies = Map.copyOf(latencies);
  }

  /** The total duration of a number of operations. */
  public record Latency(long operations, long micros) {}

  /** The WiredTiger cache. */
  public record Cache(long usedBytes, long dirtyBytes, long maxBytes) {}
}
