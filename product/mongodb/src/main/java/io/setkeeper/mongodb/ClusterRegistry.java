package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Queries;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bson.BsonDocument;

/**
 * The shards and routers that the config servers know, wherever those run. Unlike a router, a
 * config server accepts the key file for authentication.
 *
 * @param shards the names of the shards' replica sets
 * @param draining those of them that are being drained
 * @param routers the version of each router that has reported lately, by its {@code host:port}
 */
public record ClusterRegistry(
    List<String> shards, List<String> draining, Map<String, String> routers) {
  /** Routers report every few seconds. The entry of one that has ended stays. */
  private static final String LATELY = "{$expr: {$gt: ['$ping', {$subtract: ['$$NOW', 120000]}]}}";

  static Optional<ClusterRegistry> read(Commands configServer) {
    Queries queries = new Queries(configServer);
    try {
      List<BsonDocument> shards = queries.findLatest("config", "shards", "{}");
      Map<String, String> routers = new TreeMap<>();
      for (BsonDocument router : queries.findLatest("config", "mongos", LATELY)) {
        routers.put(
            Replies.text(router, "_id").orElse(""),
            Replies.text(router, "mongoVersion").orElse(""));
      }
      return Optional.of(
          new ClusterRegistry(
              setNames(shards.stream()),
              setNames(shards.stream().filter(it -> Replies.flag(it, "draining"))),
              routers));
    } catch (MongoException unanswered) {
      return Optional.empty();
    }
  }

  private static List<String> setNames(Stream<BsonDocument> shards) {
    return shards.map(it -> Replies.text(it, "host").orElse("").replaceFirst("/.*", "")).toList();
  }
}
