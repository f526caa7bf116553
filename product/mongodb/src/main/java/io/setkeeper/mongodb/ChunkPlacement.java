package io.setkeeper.mongodb;

import static io.setkeeper.mongodb.connection.Queries.text;

import com.mongodb.client.model.Filters;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.NameList;
import io.setkeeper.mongodb.connection.Queries;
import io.setkeeper.mongodb.connection.Replies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.bson.conversions.Bson;

/**
 * The queries for which shard has which collections and chunks (manual: config database).
 *
 * <p>An unsharded collection is <em>tracked</em>, with one chunk, once it has been moved. The
 * catalog has no entry for one that never left its database's primary shard.
 *
 * @param limit the most names to keep in a list
 */
record ChunkPlacement(Queries router, int limit) {
  private static final String BUCKETS = ".system.buckets.";
  private static final Bson UNSHARDED = Filters.eq("unsplittable", true);
  private static final String COUNT = "[{$group: {_id: '$shard', count: {$sum: 1}}}]";

  /** The namespace in an entry's {@code _id}, as clients know it. */
  static String namespace(BsonDocument entry) {
    return text(entry, "_id").replace(BUCKETS, ".");
  }

  static String databaseOf(String namespace) {
    return namespace.split("\\.", 2)[0];
  }

  /** The number of matching chunks of sharded collections, by shard. */
  Map<String, Long> chunks(Bson filter) {
    Map<String, Long> counts = count(filter);
    forEachPage(
        UNSHARDED,
        page ->
            count(Filters.and(filter, Filters.in("uuid", page.keySet())))
                .forEach((shard, unsharded) ->
                    counts.computeIfPresent(shard, (_, all) -> Math.max(0, all - unsharded))));
    return counts;
  }

  private Map<String, Long> count(Bson filter) {
    Map<String, Long> counts = new HashMap<>();
    router
        .config("chunks", filter, COUNT)
        .forEach(it -> counts.put(text(it, "_id"), Replies.integer(it, "count", 0)));
    return counts;
  }

  /** The sharded collections with chunks on a shard for which balancing is disabled. */
  NameList unbalanced(String shard) {
    Namespaces found = new Namespaces(limit);
    tracked(Filters.and(Filters.eq("noBalance", true), Filters.nor(UNSHARDED)), shard, found);
    return found.list;
  }

  /** The collections for {@code moveCollection}: all tracked ones, and those in these databases. */
  NameList movable(String shard, List<String> databases, String version) {
    Namespaces found = new Namespaces(limit);
    tracked(
        Filters.and(
            UNSHARDED,
            Filters.nor(Filters.regex("_id", "^[^.]+\\.system\\.(buckets\\.)?resharding\\."))),
        shard,
        found);
    databases.forEach(it -> untracked(it, Filters.nor(needsMovePrimary(version)), found));
    return found.list;
  }

  /** The unsharded collections in these databases that only {@code movePrimary} can move. */
  NameList immovable(List<String> databases, String version) {
    Namespaces found = new Namespaces(limit);
    databases.forEach(it -> untracked(it, needsMovePrimary(version), found));
    return found.list;
  }

  /** Resharding accepts time series from 8.0.10 on (manual: Reshard a Collection). */
  private static Bson needsMovePrimary(String version) {
    Bson encrypted = Filters.exists("options.encryptedFields");
    return version.matches("8\\.0\\.\\d(\\D.*)?")
        ? Filters.or(encrypted, Filters.eq("type", "timeseries"))
        : encrypted;
  }

  /** The homes of all databases with a tracked unsharded collection. */
  Map<String, Catalog.Home> homes() {
    return homesMatching(UNSHARDED);
  }

  /** The same for one database. In the order of names, '/' follows '.'. */
  Map<String, Catalog.Home> homes(String database) {
    return homesMatching(
        Filters.and(
            UNSHARDED, Filters.gt("_id", database + "."), Filters.lt("_id", database + "/")));
  }

  private Map<String, Catalog.Home> homesMatching(Bson collections) {
    Map<String, Set<String>> movedTo = new HashMap<>();
    forEachPage(
        collections,
        page -> {
          for (BsonDocument chunk :
              router.config(
                  "chunks",
                  Filters.in("uuid", page.keySet()),
                  "[{$project: {uuid: 1, shard: 1}}]")) {
            movedTo
                .computeIfAbsent(
                    databaseOf(Objects.requireNonNull(page.get(chunk.get("uuid")))),
                    _ -> new HashSet<>())
                .add(text(chunk, "shard"));
          }
        });
    return movedTo.keySet().stream()
        .gather(Gatherers.windowFixed(Queries.PAGE))
        .flatMap(names -> router.config("databases", Filters.in("_id", names), "[]").stream())
        .collect(
            Collectors.toMap(
                it -> text(it, "_id"),
                it ->
                    new Catalog.Home(
                        text(it, "primary"), movedTo.getOrDefault(text(it, "_id"), Set.of()))));
  }

  private void tracked(Bson collections, String shard, Namespaces found) {
    forEachPage(
        collections,
        page -> {
          Bson chunks = Filters.and(Filters.in("uuid", page.keySet()), Filters.eq("shard", shard));
          found.add(
              router.config("chunks", chunks, "[{$group: {_id: '$uuid'}}]").stream()
                  .map(it -> Objects.requireNonNull(page.get(it.get("_id"))))
                  .toList());
        });
  }

  /** Views and MongoDB's own collections are omitted. They move with their database. */
  private void untracked(String database, Bson filter, Namespaces found) {
    Bson ofUser =
        Filters.nor(
            Filters.eq("type", "view"),
            Filters.regex("name", "^(system|enxcol_|tmp\\.agg_out)\\."));
    List<String> page = new ArrayList<>();
    router
        .server()
        .forEachCollection(
            database,
            Filters.and(ofUser, filter).toBsonDocument(),
            name -> {
              if (page.size() == Queries.PAGE) {
                found.add(withoutTracked(database, page));
                page.clear();
              }
              page.add(name);
            });
    if (!page.isEmpty()) {
      found.add(withoutTracked(database, page));
    }
  }

  private List<String> withoutTracked(String database, List<String> names) {
    List<String> ids =
        names.stream()
            .flatMap(it -> Stream.of(database + "." + it, database + BUCKETS + it))
            .toList();
    Set<String> tracked =
        router.config("collections", Filters.in("_id", ids), "[{$project: {_id: 1}}]").stream()
            .map(ChunkPlacement::namespace)
            .collect(Collectors.toSet());
    return names.stream()
        .map(it -> database + "." + it)
        .filter(it -> !tracked.contains(it))
        .toList();
  }

  /** Passes on the namespaces of matching tracked collections by their UUID, a page at a time. */
  private void forEachPage(Bson filter, Consumer<Map<BsonValue, String>> action) {
    router.forEachPage(
        "collections",
        Filters.and(filter, Filters.exists("uuid")),
        "{uuid: 1}",
        page -> {
          Map<BsonValue, String> namespaces = new HashMap<>();
          page.forEach(it -> namespaces.put(it.getBinary("uuid"), namespace(it)));
          if (!namespaces.isEmpty()) {
            action.accept(namespaces);
          }
        });
  }

  /** The namespaces that the pages so far have yielded. */
  private static final class Namespaces {
    private final int limit;
    private NameList list = NameList.EMPTY;

    Namespaces(int limit) {
      this.limit = limit;
    }

    void add(List<String> namespaces) {
      list = list.plus(namespaces, limit);
    }
  }
}
