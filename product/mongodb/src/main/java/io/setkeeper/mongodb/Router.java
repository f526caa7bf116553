package io.setkeeper.mongodb;

import static io.setkeeper.mongodb.connection.Queries.text;

import com.mongodb.MongoException;
import com.mongodb.MongoSocketReadException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.sharding.Balancer;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterAction;
import io.setkeeper.core.sharding.CollectionSize;
import io.setkeeper.core.sharding.NameList;
import io.setkeeper.core.sharding.RouterPools;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Queries;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bson.BsonDateTime;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInvalidOperationException;
import org.bson.BsonString;
import org.bson.types.ObjectId;

/** The commands to one mongos. No method throws if it refuses something or does not answer. */
public final class Router {
  /** The time that running operations get to finish after {@link #shortenQuiescing}. */
  public static final Duration SHORT_QUIESCE = WriteDrain.LONGEST;

  /** The limit of a command that moves no data. It outlasts MongoDB's own wait for a majority. */
  private static final Duration CATALOG_CHANGE = Duration.ofMinutes(2);

  private final Commands mongos;

  /** How much of the catalog a reader keeps. Both give the same decisions. */
  public enum Detail {
    /** Counts and the first names. Its memory does not grow with the catalog. */
    SUMMARY,
    /** All names. */
    FULL
  }

  Router(Commands mongos) {
    this.mongos = mongos;
  }

  /** Reads the shards, what each has, and the state of the balancer. */
  public Catalog catalog(Detail detail) {
    try {
      return new CatalogProbe(mongos).read(detail);
    } catch (MongoException e) {
      return new Catalog.Unknown(Failures.words(e), Failures.access(e));
    } catch (RuntimeException e) {
      return new Catalog.Unknown("its answer has an unknown format: " + e);
    }
  }

  /** Reads the sizes of the collections with data on these shards; empty if one is unknown. */
  public Optional<List<CollectionSize>> collectionsOn(List<String> shards) {
    try {
      return Optional.of(new CollectionSizeProbe(new Queries(mongos)).on(shards));
    } catch (MongoException | BsonInvalidOperationException e) {
      return Optional.empty();
    }
  }

  /** Reads the namespaces that have open change streams; empty without an answer. */
  public Optional<NameList> changeStreams() {
    return Replies.answer(new CatalogProbe(mongos)::changeStreams);
  }

  /**
   * Reads the unsharded collections that {@code moveCollection} rejects; empty without an answer.
   */
  public Optional<NameList> immovableIn(List<String> databases) {
    return Replies.answer(() ->
        new ChunkPlacement(new Queries(mongos), Queries.PAGE)
            .immovable(databases, new CatalogProbe(mongos).version()));
  }

  /** Reads the state of the balancer; empty without an answer. */
  public Optional<Balancer> balancer() {
    try {
      return Optional.of(new CatalogProbe(mongos).balancer());
    } catch (MongoException e) {
      return Optional.empty();
    }
  }

  /** Turns the balancer on or off. The outcome is unknown if its last round takes long to end. */
  public Outcome setBalancer(boolean on) {
    return mongos.attempt(
        new BsonDocument(on ? "balancerStart" : "balancerStop", new BsonInt32(1)),
        Failures::outcome);
  }

  /**
   * Whether the change log has a removal of this shard, begun or ended; empty without an answer.
   *
   * @param replicaSetId has the time of the set's initiation. An earlier entry is about another set
   *     with the same name.
   */
  public Optional<Boolean> hasRemoved(String shard, String replicaSetId) {
    BsonDocument entries =
        BsonDocument.parse("{what: {$in: ['removeShard.start', 'removeShard']}}")
            .append("details.shard", new BsonString(shard))
            .append(
                "time",
                new BsonDocument(
                    "$gt",
                    new BsonDateTime(
                        1000 * Integer.toUnsignedLong(new ObjectId(replicaSetId).getTimestamp()))));
    try {
      return Optional.of(!new Queries(mongos).find("config", "changelog", entries).isEmpty());
    } catch (MongoException e) {
      return Optional.empty();
    }
  }

  /** Makes the router read the users from the config servers again. */
  public Outcome forgetUsers() {
    return mongos.attempt(
        new BsonDocument("invalidateUserCache", new BsonInt32(1)), Failures::outcome);
  }

  /** Shortens the 15 s for which the router keeps running after SIGTERM. */
  public Outcome shortenQuiescing() {
    return mongos.attempt(
        new BsonDocument("setParameter", new BsonInt32(1))
            .append(
                "mongosShutdownTimeoutMillisForSignaledShutdown",
                new BsonInt32((int) SHORT_QUIESCE.toMillis())),
        Failures::outcome);
  }

  /** Reads which members the router is waiting for; empty without an answer. */
  public Optional<RouterPools> pools() {
    try {
      return Optional.of(PoolsProbe.read(mongos));
    } catch (MongoException | BsonInvalidOperationException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Makes the router exit at once. It closes the connection instead of answering. Without
   * authentication, it accepts this only from localhost.
   */
  public Outcome shutDown() {
    return mongos.attempt(
        new BsonDocument("shutdown", new BsonInt32(1)).append("timeoutSecs", new BsonInt32(0)),
        e -> e instanceof MongoSocketReadException ? new Outcome.Done() : Failures.outcome(e));
  }

  /**
   * Sends a command, and waits for its end. A move may take hours. Any other command has a limit,
   * because the coordinator sends nothing else meanwhile. MongoDB then aborts it as in a failover,
   * which frees its locks for the next attempt.
   */
  public Outcome perform(ClusterAction action) {
    try {
      BsonDocument command = command(action);
      BsonDocument reply =
          action.movesData()
              ? mongos.await(command)
              : mongos.execute(
                  "admin",
                  command.append("maxTimeMS", new BsonInt32((int) CATALOG_CHANGE.toMillis())));
      String state = Replies.text(reply, "state").orElse("");
      return action instanceof ClusterAction.RemoveShard && !state.equals("completed")
          ? new Outcome.Stale(
              "MongoDB reports the removal as "
                  + state
                  + Replies.document(reply, "remaining")
                      .map(it -> ", with " + it.toJson())
                      .orElse(""))
          : new Outcome.Done();
    } catch (MongoException e) {
      return Failures.outcome(e);
    }
  }

  private static BsonDocument command(ClusterAction action) {
    return switch (action) {
      case ClusterAction.AddShard(String name, List<HostPort> seeds) ->
          of(
                  "addShard",
                  seeds.stream()
                      .map(HostPort::toString)
                      .collect(Collectors.joining(",", name + "/", "")))
              .append("name", new BsonString(name));
      case ClusterAction.StartDrain(String shard) -> of("removeShard", shard);
      case ClusterAction.StartBalancer _ -> new BsonDocument("balancerStart", new BsonInt32(1));
      case ClusterAction.MoveCollection(String namespace, String to) ->
          of("moveCollection", namespace).append("toShard", new BsonString(to));
      case ClusterAction.MovePrimary(String database, String to) ->
          of("movePrimary", database).append("to", new BsonString(to));
      case ClusterAction.RemoveShard(String shard) -> of("removeShard", shard);
    };
  }

  private static BsonDocument of(String command, String argument) {
    return new BsonDocument(command, new BsonString(argument));
  }

  /** A probe of the sizes of collections through a router. It sends one command per collection. */
  private record CollectionSizeProbe(Queries router) {
    private static final String SIZES =
        """
        [{$collStats: {storageStats: {}}},
         {$project: {shard: 1, size: '$storageStats.size', disk: '$storageStats.totalSize',
           orphans: {$multiply: ['$storageStats.numOrphanDocs', '$storageStats.avgObjSize']}}}]\
        """;

    /** The users' collections that have data on one of these shards. */
    List<CollectionSize> on(List<String> shards) {
      Set<String> sharded =
          namespaces(
              "collections", "[{$match: {unsplittable: {$ne: true}}}, {$project: {_id: 1}}]");
      Set<String> zoned = namespaces("tags", "[{$group: {_id: '$ns'}}]");
      List<CollectionSize> found = new ArrayList<>();
      for (String database : databases(shards)) {
        for (String collection : collections(database)) {
          String namespace = database + "." + collection;
          Map<String, CollectionSize.Part> parts =
              router.aggregate(database, collection, SIZES).stream()
                  .collect(Collectors.toMap(it -> text(it, "shard"), CollectionSizeProbe::part));
          if (!Collections.disjoint(parts.keySet(), shards)) {
            found.add(
                new CollectionSize(
                    database, sharded.contains(namespace), zoned.contains(namespace), parts));
          }
        }
      }
      return found;
    }

    private List<String> databases(List<String> shards) {
      return Replies.documents(router.server().ask("listDatabases"), "databases")
          .filter(it ->
              shards.stream().anyMatch(it.getDocument("shards", new BsonDocument())::containsKey))
          .map(it -> text(it, "name"))
          .filter(Databases::isOfUser)
          .toList();
    }

    /** A time series collection reports the size of its buckets. */
    private List<String> collections(String database) {
      return router.collections(database).stream()
          .filter(it -> !text(it, "type").equals("view"))
          .map(it -> text(it, "name"))
          .filter(it -> !it.startsWith("system."))
          .toList();
    }

    private Set<String> namespaces(String collection, String pipeline) {
      return router.config(collection, pipeline).stream()
          .map(ChunkPlacement::namespace)
          .collect(Collectors.toSet());
    }

    private static CollectionSize.Part part(BsonDocument stats) {
      return new CollectionSize.Part(
          Math.max(0, stats.getNumber("size").longValue() - Replies.integer(stats, "orphans", 0)),
          stats.getNumber("disk").longValue());
    }
  }

  /**
   * The reader of the members that a router's clients are waiting for.
   *
   * <p>A router has pools for the operations of clients, and one for its own reads of metadata.
   * Such a read can go to any config server. While a reload of the shard list hangs there, the
   * router blocks its clients' operations, and then fails them with an error that drivers do not
   * retry. Many other reads, such as that of the balancer's settings, block no client. The pool
   * does not tell them apart, so it counts only while a test command that needs the shard list
   * times out.
   */
  private static final class PoolsProbe {
    private static final Pattern CLIENT_POOLS = Pattern.compile("TaskExecutorPool");

    /** The metadata pool is ShardRegistry in MongoDB 5.0 to 8.0, and Sharding-Fixed in 8.3. */
    private static final Pattern CLIENT_AND_METADATA_POOLS =
        Pattern.compile(CLIENT_POOLS + "|ShardRegistry|Sharding-Fixed");

    /** A command that needs the shard list, and contacts no other server. */
    private static final String TEST_COMMAND =
        """
        {aggregate: 1, cursor: {}, maxTimeMS: 500,
         pipeline: [{$currentOp: {localOps: true}}, {$limit: 1}]}
        """;

    /**
     * Sends the test command only if the metadata pool waits for another unavailable member than
     * the clients do.
     *
     * @throws MongoException if {@code connPoolStats} is refused, or a command is not answered
     * @throws BsonInvalidOperationException if the answer has an unknown format
     */
    static RouterPools read(Commands mongos) {
      BsonDocument stats =
          mongos.askRaw("admin", new BsonDocument("connPoolStats", new BsonInt32(1)));
      RouterPools ofClients = pools(stats, CLIENT_POOLS);
      RouterPools all = pools(stats, CLIENT_AND_METADATA_POOLS);
      return !all.stuckOn().equals(ofClients.stuckOn()) && isBlocked(mongos) ? all : ofClients;
    }

    private static boolean isBlocked(Commands mongos) {
      try {
        // Unlike ask, execute keeps the command's time limit.
        var _ = mongos.execute("admin", BsonDocument.parse(TEST_COMMAND));
        return false;
      } catch (MongoException e) {
        if (!Failures.answered(e)) {
          throw e;
        }
        return e.getCode() == ErrorCodes.MAX_TIME_EXPIRED;
      }
    }

    private static RouterPools pools(BsonDocument stats, Pattern names) {
      return new RouterPools(
          stats.getDocument("replicaSets").values().stream()
              .map(set -> view(Replies.documents(set.asDocument(), "hosts").toList()))
              .toList(),
          stats.getDocument("pools").entrySet().stream()
              .filter(pool -> names.matcher(pool.getKey()).find())
              .flatMap(pool -> pool.getValue().asDocument().entrySet().stream())
              .filter(it ->
                  it.getValue() instanceof BsonDocument host
                      && Replies.integer(host, "inUse", 0) > 0)
              .map(host -> HostPort.parse(host.getKey()))
              .collect(Collectors.toSet()));
    }

    /** A former primary with a stalled disk is {@code ok}, but has neither role. */
    private static RouterPools.SetView view(List<BsonDocument> hosts) {
      return new RouterPools.SetView(
          hosts.stream().anyMatch(it -> Replies.flag(it, "ismaster")),
          hosts.stream()
              .filter(it -> !Replies.flag(it, "ismaster") && !Replies.flag(it, "secondary"))
              .map(it -> HostPort.parse(text(it, "addr")))
              .toList());
    }
  }
}
