package io.setkeeper.mongodb;

import static io.setkeeper.mongodb.connection.Queries.text;
import static io.setkeeper.mongodb.connection.Replies.answer;

import com.mongodb.MongoException;
import com.mongodb.client.model.Filters;
import io.setkeeper.core.sharding.Balancer;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.NameList;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.CurrentOperations;
import io.setkeeper.mongodb.connection.Queries;
import io.setkeeper.mongodb.connection.Replies;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonDocument;

/**
 * A probe of a cluster's catalog, through a router. It never sends {@code removeShard}, which
 * reports what is left on a shard, but also begins and ends a removal. A shard that does not answer
 * leaves only the sizes and the remainders unknown.
 */
final class CatalogProbe {
  private final Commands router;
  private final Queries queries;

  CatalogProbe(Commands router) {
    this.router = router;
    this.queries = new Queries(router);
  }

  /** Moves are read before the placement: one that ends in between must not look due again. */
  Catalog.Known read(Router.Detail detail) {
    List<BsonDocument> listed =
        queries.find("config", "shards", new BsonDocument()).stream()
            .sorted(Comparator.comparing(it -> text(it, "_id")))
            .toList();
    MongoVersion features = features();
    boolean anyDrains = listed.stream().anyMatch(it -> Replies.flag(it, "draining"));
    Optional<List<String>> moves = anyDrains ? answer(this::moves) : Optional.empty();
    int limit = detail == Router.Detail.FULL ? Integer.MAX_VALUE : Queries.PAGE;
    ShardDatabases databases = ShardDatabases.read(queries, limit);
    ChunkPlacement placement = new ChunkPlacement(queries, limit);
    Map<String, Long> chunks = placement.chunks(Filters.empty());
    List<Shard> shards = new ArrayList<>();
    for (BsonDocument shard : listed) {
      String name = text(shard, "_id");
      boolean draining = Replies.flag(shard, "draining");
      shards.add(
          new Shard(
              name,
              text(shard, "host").split("/", 2)[0],
              hosts(text(shard, "host")),
              draining,
              Queries.texts(shard, "tags"),
              chunks.getOrDefault(name, 0L),
              databases.bytes(name),
              databases.withPrimary(name),
              databases.strays(name),
              moves
                  .filter(_ -> draining && databases.hasSizes())
                  .flatMap(_ ->
                      answer(() ->
                          remaining(name, databases.withPrimary(name), placement, features)))));
    }
    return new Catalog.Known(
        // Without a shard, a router answers an aggregation with no documents.
        only(queries.find("config", "version", new BsonDocument()), "ID")
            .getObjectId("clusterId")
            .getValue()
            .toHexString(),
        hosts(text(router.ask("getShardMap").getDocument("map"), "config")),
        features,
        shards,
        balancer(),
        queries.config("tags", "[{$group: {_id: '$tag'}}]").stream()
            .map(it -> text(it, "_id"))
            .collect(Collectors.toSet()),
        moves.orElse(List.of()),
        detail == Router.Detail.FULL ? placement.homes() : nextHomes(shards, placement));
  }

  Balancer balancer() {
    BsonDocument status = router.ask("balancerStatus");
    return new Balancer(
        text(status, "mode").equals("full"),
        Replies.flag(status, "inBalancerRound"),
        queries.find("config", "settings", BsonDocument.parse("{_id: 'balancer'}")).stream()
            .findFirst()
            .flatMap(it -> Replies.document(it, "activeWindow"))
            .map(it -> text(it, "start") + " to " + text(it, "stop")));
  }

  /** A router has no FCV, but it reads the database admin from the config servers. */
  private MongoVersion features() {
    BsonDocument id = BsonDocument.parse("{_id: 'featureCompatibilityVersion'}");
    return MongoVersion.parse(
            text(only(queries.find("admin", "system.version", id), "FCV"), "version"))
        .orElseThrow();
  }

  private List<String> moves() {
    return Stream.concat(
            queries.config("reshardingOperations", "[{$project: {ns: 1}}]").stream(),
            CurrentOperations.read(
                router,
                """
                [{$currentOp: {allUsers: true}},
                 {$match: {$or: [
                           {desc: {$in: ['MovePrimaryCoordinator', 'ReshardCollectionCoordinator']}},
                           {'command._shardsvrMovePrimary': {$type: 'string'}}]}},
                         {$project: {ns: {$ifNull: ['$command._shardsvrMovePrimary', '$ns']}}}]
                """)
                .stream())
        .map(it -> text(it, "ns"))
        .distinct()
        .toList();
  }

  /**
   * Each database costs a command, so only one page of them is searched for collections. Later
   * databases enter that page as the first ones move to other shards.
   */
  private Shard.Remaining remaining(
      String shard, NameList databases, ChunkPlacement placement, MongoVersion features) {
    NameList collections =
        features.isSince(8, 0)
            ? placement.movable(
                shard, databases.first().stream().limit(Queries.PAGE).toList(), version())
            : NameList.EMPTY;
    return new Shard.Remaining(
        collections,
        placement.chunks(Filters.eq("jumbo", true)).getOrDefault(shard, 0L),
        placement.unbalanced(shard),
        !collections.isEmpty() && indexBuilds().contains(collections.first().getFirst()));
  }

  /** Routers are upgraded last, so no shard has an older version. */
  String version() {
    return text(router.ask("buildInfo"), "version");
  }

  private List<String> indexBuilds() {
    return CurrentOperations.read(
            router,
            """
            [{$currentOp: {allUsers: true}},
             {$match: {'command.createIndexes': {$type: 'string'}, ns: {$type: 'string'}}},
             {$group: {_id: '$ns'}}]
            """)
        .stream()
        .map(ChunkPlacement::namespace)
        .toList();
  }

  /** The namespaces with open change streams. On a shard, these are the tailable aggregations. */
  NameList changeStreams() {
    return NameList.of(
        CurrentOperations.read(
                router,
                """
                [{$currentOp: {allUsers: true, idleCursors: true}},
                 {$match: {'cursor.tailable': true, 'cursor.originatingCommand.find': {$exists: false},
                           ns: {$type: 'string', $ne: 'local.oplog.rs'}}},
                 {$group: {_id: '$ns'}}, {$sort: {_id: 1}}]
                """)
            .stream()
            .map(it ->
                text(it, "_id").replace("$cmd.aggregate", "*").replaceFirst("^admin[.]", "*."))
            .toList());
  }

  /** The homes of the collection and the database that each draining shard moves next. */
  private static Map<String, Catalog.Home> nextHomes(List<Shard> shards, ChunkPlacement placement) {
    Map<String, Catalog.Home> homes = new HashMap<>();
    for (Shard shard : shards) {
      shard.remaining().stream()
          .flatMap(left -> Stream.of(left.collections(), shard.databases()))
          .flatMap(names -> names.first().stream().limit(1))
          .forEach(name -> homes.putAll(placement.homes(ChunkPlacement.databaseOf(name))));
    }
    return homes;
  }

  /** The hosts in {@code SET/HOST,HOST}. */
  private static List<HostPort> hosts(String address) {
    return Stream.of(address.substring(address.indexOf('/') + 1).split(",", -1))
        .map(HostPort::parse)
        .toList();
  }

  private static BsonDocument only(List<BsonDocument> found, String what) {
    return found.stream()
        .findFirst()
        .orElseThrow(() -> new MongoException("the cluster has no " + what + " yet"));
  }
}
