package io.setkeeper.repository.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bson.BsonDateTime;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events of a real mongod's time series. With two feature flags, 8.3 logs them as 9.0 does. */
@Needs(Need.MONGOD)
@Tag("long")
@Tag("releases")
class TimeSeriesLogIT {
  @Test
  void insertsAreNoEventsAndLostMeasurementsAre(@TempDir Path directory) throws IOException {
    String version =
        Run.of(new ProcessBuilder(Need.MONGOD.program().toString(), "--version")).out();
    List<String> options = new ArrayList<>(List.of("--replSet=rs0", "--oplogSize=20"));
    if (version.contains("db version v8.3.")) {
      options.add("--setParameter=featureFlagCreateViewlessTimeseriesCollections=true");
      options.add("--setParameter=featureFlagMarkTimeseriesEventsInOplog=true");
    }
    int port = ClosedPort.free();
    try (Background _ = BareMongod.start(directory, port, options.toArray(String[]::new));
        MongoClient client =
            MongoClients.create(
                "mongodb://127.0.0.1:%d/?directConnection=true&serverSelectionTimeoutMS=120000"
                    .formatted(port))) {
      client.getDatabase("admin").runCommand(Document.parse(BareMongod.initiation("rs0", port)));
      BareMongod.awaitPrimary(client, Duration.ofMinutes(2));

      List<String> expected = loseMeasurements(client.getDatabase("shop"));

      assertThat(events(client)).isEqualTo(expected);
    }
  }

  /** Returns the events to expect. */
  private static List<String> loseMeasurements(MongoDatabase shop) {
    List<String> expected = new ArrayList<>();
    shop.runCommand(Document.parse("{create: 'prices', timeseries: {timeField: 'at'}}"));
    MongoCollection<Document> prices = shop.getCollection("prices");
    for (int i = 0; i < 30; i++) {
      prices.insertOne(new Document("at", new BsonDateTime(i)).append("n", i % 2));
    }
    // Before 7.0, there are no partial deletes, and $out can't write a time series.
    if (shop.runCommand(new Document("hello", 1)).getInteger("maxWireVersion") >= 21) {
      prices.deleteMany(new Document("n", 1));
      List<Document> out =
          List.of(
              Document.parse("{$out: {db: 'shop', coll: 'copy', timeseries: {timeField: 'at'}}}"));
      prices.aggregate(out).toCollection();
      prices.aggregate(out).toCollection();
      expected.addAll(List.of("DELETE_BUCKETS shop.prices 1", "DROP_TIME_SERIES shop.copy 1"));
    }
    prices.drop();
    expected.add("DROP_TIME_SERIES shop.prices 1");
    return expected;
  }

  private static List<String> events(MongoClient client) {
    List<OplogEvent> events = new ArrayList<>();
    EventFinder finder = new EventFinder(new LogQuery(Instant.EPOCH, 10), Set.of(), events::add);
    client
        .getDatabase("local")
        .getCollection("oplog.rs", RawBsonDocument.class)
        .find()
        .forEach(it -> finder.accept(new RawEntry(it.getByteBuffer().array(), 0)));
    finder.finish();
    return events.stream().map(it -> it.type() + " " + it.namespace() + " " + it.count()).toList();
  }
}
