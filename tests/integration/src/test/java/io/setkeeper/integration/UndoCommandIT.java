package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Updates;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** {@code undo} with a worker, and for the events that are no bursts, in a sandbox. */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
@Tag("long")
class UndoCommandIT {
  @RegisterExtension
  private static final TestSet set =
      TestSet.inSandbox().secured().backups(BackupsBy.MODERNIZE).build();

  private static final Cli setkeeper = set.cli();

  private final MongoClient client = set.connect();

  @BeforeAll
  static void theSetIsBackedUp() {
    set.backups().awaitArchived(Instant.now());
  }

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void anOldAccidentIsReadByAWorkerWhichOutlastsAKillAndARefusal() {
    Accidents shop = Accidents.in(setkeeper, client, "old");
    shop.orders()
        .updateMany(
            Filters.empty(),
            Updates.combine(Updates.set("state", "cancelled"), Updates.set("v", 2)));
    shop.orders().updateOne(Filters.eq(2), Updates.set("state", "shipped"));
    JsonNode event = shop.event("200 documents updated: state, v");
    Accidents.forgetThePast(client);

    setkeeper.killAt("Restoring the backup", Accidents.command(event));
    assertThat(setkeeper.run("status").out())
        .contains(
            "Unfinished undo",
            "setkeeper undo " + event.path("event").asString() + " statefulset/mongo");
    Run asked = setkeeper.run(Accidents.command(event));
    assertThat(asked.exitCode()).isEqualTo(2);
    assertThat(asked.all()).contains("Resuming", "add --yes").containsPattern("state +200 +199 +1");
    // The worker does not know these writes.
    shop.orders().updateOne(Filters.eq(4), Updates.set("state", "shipped"));
    shop.orders().updateOne(Filters.eq(4), Updates.set("state", "cancelled"));
    Run done =
        setkeeper.run(
            Accidents.command(event, "--field=state", "--yes", "--save-to=" + set.directory()));

    assertThat(done.exitCode()).as(done.all()).isEqualTo(1);
    assertThat(shop.count("open", "paid", "shipped", "cancelled"))
        .containsExactly(98L, 100L, 1L, 1L);
    assertThat(shop.orders().countDocuments(Filters.eq("v", 2))).isEqualTo(200);
    TestSet.patiently("only the members' PVCs").until(() -> set.pvcs().size() == 3);
    assertThat(setkeeper.run("status").out()).doesNotContain("Unfinished");
  }

  @Test
  void aDroppedIndexAndADroppedDatabaseComeBack() {
    Accidents shop = Accidents.in(setkeeper, client, "indexed");
    shop.orders()
        .createIndex(Document.parse("{state: 1, '2024': -1}"), new IndexOptions().name("wanted"));
    List<Document> indexes = shop.orders().listIndexes().into(new ArrayList<>());
    shop.orders().dropIndex("wanted");
    MongoCollection<Document> carts = client.getDatabase("other").getCollection("carts");
    carts.insertOne(new Document("_id", 1));
    client
        .getDatabase("other")
        .runCommand(Document.parse("{create: 'prices', timeseries: {timeField: 'at'}}"));
    client.getDatabase("other").drop();

    setkeeper.ok(Accidents.command(shop.event("index wanted dropped")));
    Accidents other = new Accidents(setkeeper, client.getDatabase("other").getCollection("*"));
    String said = setkeeper.ok(Accidents.command(other.event("database dropped.*"), "--yes"));

    assertThat(shop.orders().listIndexes().map(Document::toJson))
        .containsExactlyElementsOf(indexes.stream().map(Document::toJson).toList());
    assertThat(said).contains("--missing --exclude other.prices");
    assertThat(carts.countDocuments()).isOne();
    assertThat(setkeeper.ok("history"))
        .contains("Restore of collections ended: other.*", "built the index wanted");
  }

  @Test
  void aMistakeInTheArgumentsIsNamed() {
    Accidents shop = Accidents.in(setkeeper, client, "named");
    shop.orders().updateMany(Filters.empty(), Updates.set("state", "cancelled"));
    JsonNode event = shop.event("200 documents updated: state");
    Map<String, String[]> mistakes =
        Map.of(
            "is not the name of an event", new String[] {"undo", "update:14:03:shop.named"},
            "--field applies only to updates",
                new String[] {"undo", "drop:1797517241,3:shop.named", "--field=a"},
            "has not changed the field 'stat'", Accidents.command(event, "--field=stat", "--yes"),
            "has no writes of the event", Accidents.command(event, "--until=@1000000000", "--yes"),
            "could not be saved",
                Accidents.command(event, "--save-to=" + set.directory().resolve("none"), "--yes"));

    mistakes.forEach((message, words) -> {
      Run run = setkeeper.run(words);
      assertThat(run.exitCode()).as(run.all()).isEqualTo(2);
      assertThat(run.all()).contains(message);
    });
    assertThat(shop.count("cancelled")).containsExactly(200L);
  }
}
