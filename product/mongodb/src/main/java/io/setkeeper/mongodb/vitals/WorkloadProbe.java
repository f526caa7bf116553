package io.setkeeper.mongodb.vitals;

import com.mongodb.MongoException;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.CurrentOperations;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Queries;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bson.BsonDocument;

/**
 * A probe of a server's counters, operations and indexes. The role clusterMonitor allows all its
 * commands but {@link #collections} and {@link #multikey}. None of them reads an application's
 * documents, or changes anything. Documents are in relaxed Extended JSON. Call the methods through
 * {@link #attempt}.
 */
public record WorkloadProbe(Commands server) {
  /** Why a request has no result. */
  public record Failure(String why, boolean isUnauthorized, boolean isDropped) {}

  /** The result of a request; empty if it fails. */
  public <T> Optional<T> attempt(Function<WorkloadProbe, T> request, Consumer<Failure> failed) {
    try {
      return Optional.of(request.apply(this));
    } catch (MongoException e) {
      failed.accept(
          new Failure(
              Failures.words(e),
              e.getCode() == ErrorCodes.UNAUTHORIZED,
              e.getCode() == ErrorCodes.NAMESPACE_NOT_FOUND));
      return Optional.empty();
    }
  }

  /** Whether the server logs to a file or to syslog. */
  public boolean logsElsewhere() {
    BsonDocument options = Replies.section(server.ask("getCmdLineOpts"), "parsed");
    return Replies.section(options, "systemLog").containsKey("destination");
  }

  /** The counters since the server's start. */
  public String status() {
    return server
        .askRaw("admin", BsonDocument.parse("{serverStatus: 1, tcmalloc: 0, network: 0}"))
        .toJson();
  }

  /** The cores and the memory that the process sees. */
  public String host() {
    return Replies.section(server.ask("hostInfo"), "system").toJson();
  }

  /** The threshold and the sample rate for slow operations. The level -1 only reads them. */
  public String slowThreshold() {
    return server.ask("admin", BsonDocument.parse("{profile: -1}")).toJson();
  }

  /** The last 1,024 lines of the log. */
  public List<String> log() {
    return server.ask("admin", BsonDocument.parse("{getLog: 'global'}")).getArray("log").stream()
        .map(it -> it.asString().getValue())
        .toList();
  }

  /** The open transactions and the running operations of clients, the oldest 200. */
  public List<String> operations() {
    return json(
        CurrentOperations.read(
            server,
            """
            [{$currentOp: {allUsers: true, idleSessions: true}},
             {$match: {client: {$exists: true}, ns: {$not: {$regex: "^local[.]"}},
                       "command.maxAwaitTimeMS": {$exists: false},
                       "cursor.tailable": {$ne: true}, appName: {$not: {$regex: "^setkeeper"}},
                       "clientMetadata.driver.name": {$not: {$regex: "^(NetworkInterfaceTL|MongoDB Internal)"}}}},
             {$sort: {"transaction.timeOpenMicros": -1, microsecs_running: -1}}, {$limit: 200},
             {$project: {lockStats: 0, clientMetadata: 0, queues: 0,
                         "command.documents": 0, "command.updates.u": 0}}]\
            """));
  }

  /** The number of connections of the three applications that have the most, by {@code _id}. */
  public List<String> clients() {
    return json(
        CurrentOperations.read(
            server,
            """
            [{$currentOp: {allUsers: true, idleConnections: true, idleSessions: false, localOps: true}},
             {$match: {client: {$exists: true}}}, {$sortByCount: "$appName"}, {$limit: 3}]\
            """));
  }

  /** The names of the databases. */
  public List<String> databases() {
    BsonDocument reply =
        server.ask("admin", BsonDocument.parse("{listDatabases: 1, nameOnly: true}"));
    return Replies.documents(reply, "databases").map(it -> Queries.text(it, "name")).toList();
  }

  /** The sizes of a database's files, and the free space in them. */
  public String space(String database) {
    return server.ask(database, BsonDocument.parse("{dbStats: 1, freeStorage: 1}")).toJson();
  }

  /** The names, types and options of a database's collections. */
  public List<String> collections(String database) {
    return json(new Queries(server).collections(database, new BsonDocument()));
  }

  /** The sharded collections that a shard knows, each with {@code _id} and {@code key}. */
  public List<String> shardKeys() {
    return json(
        new Queries(server).aggregate("config", "cache.collections", "[{$project: {key: 1}}]"));
  }

  /** The number of documents and the sizes of a collection. */
  public String sizes(String database, String collection) {
    String pipeline =
        """
        [{$collStats: {storageStats: {}}}, {$replaceWith: "$storageStats"},
         {$project: {wiredTiger: 0, indexDetails: 0}}]\
        """;
    return new Queries(server)
        .aggregate(database, collection, pipeline).stream()
            .findFirst()
            .orElseGet(BsonDocument::new)
            .toJson();
  }

  /** The specification and the use of each index of a collection. */
  public List<String> indexes(String database, String collection) {
    return json(new Queries(server).aggregate(database, collection, "[{$indexStats: {}}]"));
  }

  /** For each index its {@code name}, {@code multikey} and {@code multikeyPaths}. It needs 6.0. */
  public List<String> multikey(String database, String collection) {
    String pipeline =
        """
        [{$listCatalog: {}}, {$unwind: "$md.indexes"}, {$replaceWith: "$md.indexes"},
         {$project: {name: "$spec.name", multikey: 1, multikeyPaths: 1}}]\
        """;
    return json(new Queries(server).aggregate(database, collection, pipeline));
  }

  private static List<String> json(List<BsonDocument> documents) {
    return documents.stream().map(BsonDocument::toJson).toList();
  }
}
