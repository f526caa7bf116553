package io.setkeeper.mongodb;

import static io.setkeeper.mongodb.connection.Queries.text;

import com.mongodb.MongoException;
import com.mongodb.client.model.Filters;
import io.setkeeper.core.sharding.NameList;
import io.setkeeper.mongodb.connection.Queries;
import io.setkeeper.mongodb.connection.Replies;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.conversions.Bson;

/** The databases of each shard and their size, which are read and summed up page by page. */
final class ShardDatabases {
  private final Queries router;
  private final int limit;
  private final Map<String, NameList> primaries = new HashMap<>();
  private final Map<String, NameList> strays = new HashMap<>();
  private final Map<String, Long> bytes = new HashMap<>();
  private boolean hasSizes = true;
  private String after = "";

  private ShardDatabases(Queries router, int limit) {
    this.router = router;
    this.limit = limit;
  }

  /** Reads all databases, and keeps up to {@code limit} names in each list. */
  static ShardDatabases read(Queries router, int limit) {
    ShardDatabases databases = new ShardDatabases(router, limit);
    router.forEachPage("databases", Filters.empty(), "{primary: 1}", databases::add);
    return databases;
  }

  /** Whether all shards have listed what they store. */
  boolean hasSizes() {
    return hasSizes;
  }

  NameList withPrimary(String shard) {
    return primaries.getOrDefault(shard, NameList.EMPTY);
  }

  /** The databases on a shard that the config servers do not know. */
  NameList strays(String shard) {
    return hasSizes ? strays.getOrDefault(shard, NameList.EMPTY) : NameList.EMPTY;
  }

  OptionalLong bytes(String shard) {
    return hasSizes ? OptionalLong.of(bytes.getOrDefault(shard, 0L)) : OptionalLong.empty();
  }

  /** The pages divide all possible names into ranges, so no stray database is between two. */
  private void add(List<BsonDocument> page) {
    page.stream()
        .collect(
            Collectors.groupingBy(
                it -> text(it, "primary"),
                Collectors.mapping(it -> text(it, "_id"), Collectors.toList())))
        .forEach((shard, names) -> primaries.put(shard, withPrimary(shard).plus(names, limit)));
    Bson range = Filters.gt("name", after);
    if (page.size() == Queries.PAGE) {
      after = text(page.getLast(), "_id");
      range = Filters.and(range, Filters.lte("name", after));
    }
    try {
      if (hasSizes) {
        list(range, true)
            .map(it -> text(it, "name"))
            .filter(Databases::isOfUser)
            .gather(Gatherers.windowFixed(Queries.PAGE))
            .forEach(this::addSizes);
      }
    } catch (MongoException unanswered) {
      hasSizes = false;
    }
  }

  /**
   * With a range as its filter, mongod would measure all databases for each page. The config
   * servers are asked again, because a database may be newer than its page.
   */
  private void addSizes(List<String> names) {
    Set<String> known =
        router.config("databases", Filters.in("_id", names), "[{$project: {_id: 1}}]").stream()
            .map(it -> text(it, "_id"))
            .collect(Collectors.toSet());
    for (BsonDocument database : list(Filters.in("name", names), false).toList()) {
      String name = text(database, "name");
      BsonDocument sizes = database.getDocument("shards", new BsonDocument());
      for (String shard : sizes.keySet()) {
        bytes.merge(shard, Replies.integer(sizes, shard, 0), Long::sum);
        if (!known.contains(name)) {
          strays.put(shard, strays(shard).plus(List.of(name), limit));
        }
      }
    }
  }

  private Stream<BsonDocument> list(Bson filter, boolean nameOnly) {
    BsonDocument command =
        new BsonDocument("listDatabases", new BsonInt32(1))
            .append("filter", filter.toBsonDocument())
            .append("nameOnly", BsonBoolean.valueOf(nameOnly));
    return Replies.documents(router.server().ask("admin", command), "databases");
  }
}
