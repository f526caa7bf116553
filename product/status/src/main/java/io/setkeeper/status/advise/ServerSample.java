package io.setkeeper.status.advise;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What one mongod or mongos was doing. Whatever could not be read is empty.
 *
 * @param statuses its replies to {@code serverStatus}, a moment apart
 * @param host the section {@code system} of {@code hostInfo}
 * @param resources those of its container
 * @param hasFixedCache whether an option sets the size of its cache
 * @param lag how far it is behind the primary, beyond its configured delay
 * @param refusesClients whether its sidecar reports that it has no connections left
 * @param operations the clients' entries of {@code $currentOp}
 * @param clients the applications with the most connections: {@code _id} and {@code count}
 */
@RecordBuilder
record ServerSample(
    String pod,
    AdviceCommands commands,
    List<JsonNode> statuses,
    JsonNode host,
    JsonNode resources,
    boolean hasFixedCache,
    Duration lag,
    boolean refusesClients,
    List<JsonNode> operations,
    List<JsonNode> clients)
    implements ServerSampleBuilder.With {
  /** The load over all samples; none if there are no samples. */
  Load load() {
    return statuses.isEmpty()
        ? new Load(MissingNode.getInstance(), MissingNode.getInstance())
        : new Load(statuses.getFirst(), statuses.getLast());
  }

  /** Whether something held in every interval, so that a checkpoint or a burst does not count. */
  boolean sustains(Predicate<Load> condition) {
    return statuses.size() > 1
        && IntStream.range(1, statuses.size())
            .mapToObj(i -> new Load(statuses.get(i - 1), statuses.get(i)))
            .allMatch(condition);
  }

  boolean isPrimary() {
    JsonNode replication = load().after().path("repl");
    // MongoDB 4.4 has the older name.
    return replication.path("isWritablePrimary").asBoolean(false)
        || replication.path("ismaster").asBoolean(false);
  }

  boolean isRouter() {
    return load().after().path("process").asString("").contains("mongos");
  }
}
