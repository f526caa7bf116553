package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.model.Filters;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.NameList;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Queries;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The queries of a catalog of several pages, which a standalone mongod stores. */
@Needs(Need.MONGOD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargeCatalogIT {
  private static final int ROWS = 3 * Queries.PAGE;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Background mongod;
  private final MongoClient client;
  private final Queries queries = new Queries(new RouterOfShardA());
  private final ChunkPlacement placement = new ChunkPlacement(queries, 2);

  /** Adds the sizes by shard as a router does, and rejects a reply of more than a page. */
  private final class RouterOfShardA implements Commands {
    @Override
    public BsonDocument ask(String database, BsonDocument command) {
      BsonDocument reply = execute(database, command);
      reply
          .getArray("databases", new BsonArray())
          .forEach(it -> it.asDocument().put("shards", BsonDocument.parse("{a: 10}")));
      Replies.document(reply, "cursor")
          .ifPresent(
              it -> assertThat(it.getArray("firstBatch")).hasSizeLessThanOrEqualTo(Queries.PAGE));
      return reply;
    }

    @Override
    public BsonDocument execute(String database, BsonDocument command) {
      return client.getDatabase(database).runCommand(command, BsonDocument.class);
    }
  }

  LargeCatalogIT(@TempDir Path directory) throws IOException {
    int port = ClosedPort.free();
    mongod = BareMongod.start(directory, port);
    client = DirectClient.open(new HostPort("127.0.0.1", port), MongodAccess.OPEN, "test", TIMEOUT);
  }

  /** Each database has one tracked collection on shard a. Those of even databases are sharded. */
  @BeforeAll
  void fill() {
    insert(
        "databases", i -> new Document("_id", name(i)).append("primary", i % 2 == 0 ? "a" : "b"));
    insert(
        "collections",
        i ->
            new Document("_id", name(i) + ".tracked")
                .append("uuid", id(i))
                .append("unsplittable", i % 2 == 1)
                .append("noBalance", true));
    insert("chunks", i -> new Document("uuid", id(i)).append("shard", "a"));
    for (String database : List.of("before", "db0000", "db0999", "db0999x", "db1000", "last")) {
      client.getDatabase(database).createCollection("tracked");
    }
    for (String command :
        List.of(
            "{create: 'plain'}",
            "{create: 'open', viewOn: 'plain'}",
            "{create: 'series', timeseries: {timeField: 'at'}}")) {
      client.getDatabase("db0000").runCommand(BsonDocument.parse(command));
    }
  }

  @AfterAll
  void stop() {
    client.close();
    mongod.close();
  }

  @Test
  void everyDatabaseCountsOnceAndStraysAreFoundBetweenThePages() {
    ShardDatabases databases = ShardDatabases.read(queries, 2);

    assertThat(databases.withPrimary("b"))
        .isEqualTo(new NameList(ROWS / 2, List.of("db0001", "db0003")));
    assertThat(databases.bytes("a")).hasValue(60);
    assertThat(databases.strays("a").summary()).isEqualTo("before, db0999x and 1 more");
  }

  @Test
  void onlyShardedCollectionsAreLeftToTheBalancer() {
    assertThat(placement.chunks(Filters.empty())).isEqualTo(Map.of("a", ROWS / 2L));
    assertThat(placement.unbalanced("a"))
        .isEqualTo(new NameList(ROWS / 2, List.of("db0000.tracked", "db0002.tracked")));
    assertThat(placement.unbalanced("b")).isEqualTo(NameList.EMPTY);
  }

  @Test
  void viewsAndInternalCollectionsStayWithTheirDatabase() {
    assertThat(placement.movable("a", List.of("db0000"), "8.0.10"))
        .isEqualTo(new NameList(ROWS / 2 + 2, List.of("db0000.plain", "db0000.series")));
  }

  @Test
  void inEarlyVersionsATimeSeriesStaysWithItsDatabase() {
    assertThat(placement.movable("a", List.of("db0000"), "8.0.9").first())
        .containsExactly("db0000.plain", "db0001.tracked");
    assertThat(placement.immovable(List.of("db0000"), "8.0.9").first())
        .containsExactly("db0000.series");
  }

  @Test
  void theHomeOfOneDatabaseIsReadWithoutTheOthers() {
    assertThat(placement.homes("db2999"))
        .isEqualTo(Map.of("db2999", new Catalog.Home("b", Set.of("a"))));
    assertThat(placement.homes()).hasSize(ROWS / 2);
  }

  private void insert(String collection, IntFunction<Document> row) {
    client
        .getDatabase("config")
        .getCollection(collection)
        .insertMany(IntStream.range(0, ROWS).mapToObj(row).toList());
  }

  private static String name(int number) {
    return "db%04d".formatted(number);
  }

  private static BsonBinary id(int number) {
    return new BsonBinary(new UUID(0, number));
  }
}
