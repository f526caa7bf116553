package io.setkeeper.keeper.metrics;

import com.mongodb.MongoException;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.tls.Validity;
import io.setkeeper.mongodb.vitals.VitalsProbe;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import tools.jackson.databind.node.ObjectNode;

/** A mongod with the replies of MongoDB 8.0, and its pod's objects. */
final class FakeVitals implements VitalsMonitor.Access, Commands {
  final ObjectNode object = Json.object();
  final ObjectNode annotations =
      Json.with(object, "metadata", "annotations").put(MaintenanceAnnotations.SCHEDULE, "@hourly");
  final List<String> commands = new ArrayList<>();
  final List<OptionalLong> writes = new ArrayList<>();
  final Set<String> forbidden = new HashSet<>();
  long usedBytes = 4000;
  int collections = 10;
  Optional<String> version = Optional.of("8.0.4");

  @Override
  public BsonDocument ask(String database, BsonDocument command) {
    commands.add(command.getFirstKey());
    if (forbidden.contains(command.getFirstKey())) {
      throw new MongoException(13, "not authorized");
    }
    return RawBsonDocument.parse(
        switch (command.getFirstKey()) {
          case "dbStats" -> "{fsUsedSize: %d.0, fsTotalSize: 10000.0}".formatted(usedBytes);
          case "aggregate" -> "{cursor: {firstBatch: [{storageStats: {size: 30, maxSize: 990}}]}}";
          case "replSetGetStatus" ->
              "{initialSyncStatus: {approxTotalDataSize: 800, approxTotalBytesCopied: 200}}";
          default ->
              """
              {connections: {current: 3, available: 7997}, opcounters: {insert: 2},
               opLatencies: {reads: {latency: 1500000, ops: 15}}, catalogStats: {collections: %d},
               oplog: {latestOptime: Timestamp(1600, 17), earliestOptime: Timestamp(1000, 1)},
               wiredTiger: {cache: {"bytes currently in the cache": 80, "maximum bytes configured": 100,
                                    "tracked dirty bytes in the cache": 5}}}
              """
                  .formatted(collections);
        });
  }

  @Override
  public BsonDocument execute(String database, BsonDocument command) {
    throw new AssertionError("a reading must change nothing: " + command);
  }

  @Override
  public VitalsProbe mongod() {
    return new VitalsProbe(this);
  }

  @Override
  public Optional<Validity> authority() {
    return Optional.of(new Validity(Instant.EPOCH, Instant.ofEpochSecond(9000)));
  }

  @Override
  public Optional<String> exposedVersion() {
    return version;
  }

  @Override
  public Optional<ObjectNode> statefulSet() {
    return Optional.of(object);
  }

  @Override
  public OptionalLong publishedGrowth() {
    return writes.isEmpty() ? OptionalLong.empty() : writes.getLast();
  }

  @Override
  public void publishGrowth(OptionalLong bytesPerDay) {
    writes.add(bytesPerDay);
  }
}
