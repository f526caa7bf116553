package io.setkeeper.integration;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A collection of 200 orders, and what its owner types after an accident. */
record Accidents(Cli setkeeper, MongoCollection<Document> orders) {
  static Accidents in(Cli setkeeper, MongoClient client, String collection) {
    MongoCollection<Document> orders = client.getDatabase("shop").getCollection(collection);
    orders.insertMany(
        IntStream.range(0, 200)
            .mapToObj(it -> new Document("_id", it).append("state", it % 2 == 0 ? "open" : "paid"))
            .toList());
    return new Accidents(setkeeper, orders);
  }

  /** The last event of the collection with this text, once a secondary has it. */
  JsonNode event(String summary, String... options) {
    String[] words =
        Stream.concat(
                Stream.of("backup", "log", "-o", "json", "--collection=" + orders.getNamespace()),
                Stream.of(options))
            .toArray(String[]::new);
    return TestSet.patiently("the event " + summary)
        .until(
            () ->
                JsonMapper.shared()
                    .readTree(setkeeper.ok(words))
                    .path("events")
                    .valueStream()
                    .filter(
                        it -> it.path("summary").asString().matches(summary) && it.has("command"))
                    .reduce((_, later) -> later),
            Optional::isPresent)
        .orElseThrow();
  }

  /** The words of an event's printed command, without the place, which the fixture adds. */
  static String[] command(JsonNode event, String... options) {
    Stream<String> printed =
        Stream.of(event.path("command").asString().split(" ", -1)).skip(1).limit(3);
    return Stream.concat(printed.map(it -> it.replace("'", "")), Stream.of(options))
        .toArray(String[]::new);
  }

  List<Long> count(String... states) {
    return Stream.of(states).map(it -> orders.countDocuments(Filters.eq("state", it))).toList();
  }

  /** Makes a primary forget the old versions now, instead of in five minutes. */
  static void forgetThePast(MongoClient primary) {
    MongoDatabase admin = primary.getDatabase("admin");
    admin.runCommand(Document.parse("{setParameter: 1, minSnapshotHistoryWindowInSeconds: 0}"));
    for (int i = 0; i < 3; i++) {
      admin.runCommand(
          Document.parse("{appendOplogNote: 1, data: {}, writeConcern: {w: 'majority'}}"));
    }
    admin.runCommand(Document.parse("{setParameter: 1, minSnapshotHistoryWindowInSeconds: 300}"));
  }
}
