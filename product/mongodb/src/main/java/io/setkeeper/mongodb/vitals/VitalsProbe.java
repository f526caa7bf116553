package io.setkeeper.mongodb.vitals;

import static io.setkeeper.mongodb.connection.Replies.integer;
import static io.setkeeper.mongodb.connection.Replies.section;
import static java.util.stream.Collectors.toMap;

import com.mongodb.MongoException;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonTimestamp;

/**
 * A probe of a mongod's vital signs. The role clusterMonitor allows all its commands, and none of
 * them visits the application's collections. A result is empty if mongod refuses the command, does
 * not answer, or does not report the value.
 */
public record VitalsProbe(Commands mongod) {
  private static final BsonInt32 ON = new BsonInt32(1);
  private static final BsonInt32 OFF = new BsonInt32(0);
  private static final int MOST_COLLECTIONS = 5_000;

  /** The large sections of serverStatus that are never needed. */
  private static final List<String> UNUSED_SECTIONS =
      List.of("metrics", "tcmalloc", "locks", "network", "queues", "repl", "transactions");

  private static final List<String> OPERATIONS =
      List.of("insert", "query", "update", "delete", "getmore", "command");
  private static final List<String> LATENCIES = List.of("reads", "writes", "commands");

  /** The use of the volume. The database local is small, and is readable in every member state. */
  public Optional<DiskUse> disk() {
    return ask("local", new BsonDocument("dbStats", ON))
        .map(it -> new DiskUse(integer(it, "fsUsedSize", -1), integer(it, "fsTotalSize", -1)))
        .filter(disk -> disk.usedBytes() >= 0 && disk.totalBytes() > 0);
  }

  /** The oplog window. No entry is fetched, because one can be 16 MB large. */
  public Optional<OplogWindow> oplog() {
    return replicationStatus().flatMap(this::oplogWindow);
  }

  Optional<BsonDocument> replicationStatus() {
    return ask("admin", serverStatus().append("wiredTiger", OFF).append("oplog", ON));
  }

  public IndexBuildCommands indexBuilds() {
    return new IndexBuildCommands(mongod);
  }

  Optional<OplogWindow> oplogWindow(BsonDocument status) {
    BsonDocument oplog = section(status, "oplog");
    if (!(oplog.get("earliestOptime") instanceof BsonTimestamp first)
        || !(oplog.get("latestOptime") instanceof BsonTimestamp last)
        || first.getValue() == 0) {
      return Optional.empty();
    }
    double retentionHours =
        section(status, "oplogTruncation").getNumber("oplogMinRetentionHours", OFF).doubleValue();
    return oplogSizes()
        .map(sizes ->
            new OplogWindow(
                Duration.ofSeconds(Math.max(0, last.getTime() - first.getTime())),
                integer(sizes, "size", 0),
                integer(sizes, "maxSize", 0),
                Duration.ofSeconds(Math.round(retentionHours * 3600))))
        .filter(window -> window.maxBytes() > 0);
  }

  /** The command collStats would log a deprecation warning. */
  private Optional<BsonDocument> oplogSizes() {
    BsonDocument stats = new BsonDocument("storageStats", new BsonDocument());
    BsonDocument fields =
        new BsonDocument("storageStats", new BsonDocument("size", ON).append("maxSize", ON));
    BsonArray pipeline =
        new BsonArray(
            List.of(new BsonDocument("$collStats", stats), new BsonDocument("$project", fields)));
    return ask(
            "local",
            new BsonDocument("aggregate", new BsonString("oplog.rs"))
                .append("pipeline", pipeline)
                .append("cursor", new BsonDocument()))
        .flatMap(reply -> Replies.documents(reply.getDocument("cursor"), "firstBatch").findFirst())
        .map(result -> section(result, "storageStats"));
  }

  /** Connections, operations and the cache. */
  public Optional<ServerLoad> load() {
    return ask("admin", serverStatus())
        .filter(status -> status.containsKey("connections"))
        .map(VitalsProbe::serverLoad);
  }

  private static ServerLoad serverLoad(BsonDocument status) {
    BsonDocument connections = section(status, "connections");
    BsonDocument counters = section(status, "opcounters");
    BsonDocument latencies = section(status, "opLatencies");
    return new ServerLoad(
        integer(connections, "current", 0),
        integer(connections, "available", 0),
        OPERATIONS.stream().collect(toMap(type -> type, type -> integer(counters, type, 0))),
        LATENCIES.stream().collect(toMap(type -> type, type -> latency(section(latencies, type)))),
        Replies.document(section(status, "wiredTiger"), "cache").map(VitalsProbe::cache));
  }

  private static ServerLoad.Latency latency(BsonDocument total) {
    return new ServerLoad.Latency(integer(total, "ops", 0), integer(total, "latency", 0));
  }

  private static ServerLoad.Cache cache(BsonDocument cache) {
    return new ServerLoad.Cache(
        integer(cache, "bytes currently in the cache", 0),
        integer(cache, "tracked dirty bytes in the cache", 0),
        integer(cache, "maximum bytes configured", 0));
  }

  /**
   * The progress of the initial sync; empty if none is running. The reply lists every collection,
   * so it is not requested once there are too many for the sidecar's heap.
   */
  public Optional<SyncProgress> initialSync() {
    return ask("admin", serverStatus().append("wiredTiger", OFF))
        .filter(it -> integer(section(it, "catalogStats"), "collections", 0) <= MOST_COLLECTIONS)
        .flatMap(
            _ -> ask("admin", new BsonDocument("replSetGetStatus", ON).append("initialSync", ON)))
        .map(status -> section(status, "initialSyncStatus"))
        .filter(sync -> sync.containsKey("approxTotalDataSize"))
        .map(sync ->
            new SyncProgress(
                integer(sync, "approxTotalBytesCopied", 0),
                integer(sync, "approxTotalDataSize", 0)));
  }

  static BsonDocument serverStatus() {
    BsonDocument command = new BsonDocument("serverStatus", ON);
    UNUSED_SECTIONS.forEach(section -> command.append(section, OFF));
    return command;
  }

  /** Under the localhost exception, each command would only cause a failed authentication. */
  private Optional<BsonDocument> ask(String database, BsonDocument command) {
    try {
      return mongod.isGuest() ? Optional.empty() : Optional.of(mongod.askRaw(database, command));
    } catch (MongoException _) {
      return Optional.empty();
    }
  }
}
