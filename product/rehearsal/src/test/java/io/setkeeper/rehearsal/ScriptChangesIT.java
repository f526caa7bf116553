package io.setkeeper.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Updates;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The counts of a script's changes, from a real mongod's oplog. */
@Needs(Need.MONGOD)
@Tag("long")
@Tag("releases")
class ScriptChangesIT {
  private static final Document ALL = new Document();

  @Test
  void eachKindOfWriteIsCountedOnceAlsoAfterAResume(@TempDir Path directory) throws IOException {
    int port = ClosedPort.free();
    try (Background _ = BareMongod.start(directory, port, "--replSet=rs0", "--oplogSize=20");
        MongoClient client =
            MongoClients.create(
                "mongodb://127.0.0.1:%d/?directConnection=true&serverSelectionTimeoutMS=120000"
                    .formatted(port))) {
      client.getDatabase("admin").runCommand(Document.parse(BareMongod.initiation("rs0", port)));
      BareMongod.awaitPrimary(client, Duration.ofMinutes(2));
      MongoDatabase shop = client.getDatabase("shop");
      for (String name : List.of("people", "orders", "logs", "replaced")) {
        shop.getCollection(name)
            .insertMany(Stream.generate(() -> new Document("mail", "ann")).limit(30).toList());
      }
      client.getDatabase("crm").getCollection("leads").insertOne(new Document());
      ScriptChanges changes = new ScriptChanges(Json.object());
      changes.count("shop", client);

      shop.getCollection("people").updateMany(ALL, Updates.unset("misspelled"));
      shop.getCollection("notes").insertOne(Document.parse("{drop: 'people', applyOps: [{}, {}]}"));
      shop.runCommand(Document.parse("{createUser: 'ann', pwd: 'a', roles: []}"));
      shop.runCommand(Document.parse("{dropUser: 'ann'}"));
      changes.count("shop", client);
      assertThat(changes.removeData()).isFalse();

      shop.getCollection("people").updateMany(ALL, Updates.unset("mail"));
      changes.count("shop", client);
      ScriptChanges resumed = new ScriptChanges(Json.parse(changes.json().toString()));
      try (ClientSession session = client.startSession()) {
        session.withTransaction(
            () -> shop.getCollection("orders").updateMany(session, ALL, Updates.unset("mail")));
      }
      shop.getCollection("orders").deleteMany(ALL);
      shop.getCollection("logs").drop();
      shop.getCollection("replaced")
          .aggregate(List.of(Document.parse("{$unset: 'mail'}"), new Document("$out", "replaced")))
          .toCollection();
      client.getDatabase("crm").drop();
      resumed.count("shop", client);

      assertThat(resumed.removeData()).isTrue();
      assertThat(ScriptChanges.lines(resumed.addTo(StepReport.passed(""))))
          .containsExactly(
              "crm.leads: dropped",
              "shop.logs: dropped",
              "shop.notes: 1 inserted",
              "shop.orders: 30 updated, 30 deleted",
              "shop.people: 30 updated",
              "shop.replaced: dropped");
    }
  }
}
