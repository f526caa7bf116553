package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two sandboxes are the sites of a replica set with authentication. */
@Needs(Need.MONGOD)
class StandbyIT {
  @RegisterExtension
  private final TestSet first =
      TestSet.inSandbox().options("--replicas=1", "--auth", "--port=" + ClosedPort.free()).build();

  @RegisterExtension private final TestSet second = TestSet.inSandbox().stopped().build();

  private final Cli east = first.cli();
  private final Cli west = second.cli();

  @Test
  @Tag("releases")
  void aStandbyTakesOverAndIsLostAndReturnsWithAWriteThatOnlyItHas() throws IOException {
    west.up("--standby-of=" + east.state());
    awaitSite(east, "active", "replicating");
    awaitSite(west, "standby", "replicating");
    Run refusal = west.run("promote", "--yes", "--timeout=1m");
    assertThat(refusal.exitCode()).as("%s", refusal).isEqualTo(2);
    assertThat(refusal.all()).contains("standby switch");

    String eastUri = east.ok("uri", "--login").lines().toList().getLast();
    try (Writer writer = Writer.start(eastUri, "numbers")) {
      writer.awaitMore(5);
      west.ok("standby", "switch", "--timeout=3m");
      writer.awaitMore(5);
      Writes.assertFlawless("a switch", writer);
    }
    awaitSite(east, "standby", "replicating");
    String westUri = west.ok("uri", "--login").lines().toList().getLast();

    west.ok("down");
    awaitSite(east, "standby", "disconnected");
    east.ok("promote", "--yes", "--timeout=3m");
    insert(eastUri, "after the promotion");
    awaitSite(east, "active", "missing");

    // The old site accepts writes for as long as it can't reach the promoted one.
    east.ok("down");
    west.up();
    insert(westUri, "only in the west");
    east.up();
    awaitSite(west, "standby", "fenced");
    assertThat(west.up()).contains("standby rejoin");

    Path saved = second.directory().resolve("saved");
    west.ok("standby", "rejoin", "--yes", "--save-to=" + saved, "--timeout=3m");
    assertThat(contents(saved)).contains("only in the west");
    awaitSite(east, "active", "replicating");
    try (MongoClient client = MongoClients.create(eastUri)) {
      assertThat(orders(client).distinct("_id", String.class))
          .containsExactly("after the promotion");
    }

    east.ok("standby", "remove", "--yes", "--timeout=3m");
    awaitSite(west, "standby", "removed");
    assertThat(east.ok("status", "--wait")).doesNotContain("Site:");
  }

  @Test
  @Tag("long")
  void aStandbyCopiesTheDataOnceAndKeepsOneOplogStream() {
    first.annotate(Annotations.STANDBY_RELAY, "true");
    east.ok("scale", "statefulset/mongo", "--replicas=2");
    east.ok("status", "--wait");
    try (MongoClient client =
        MongoClients.create(east.ok("uri", "--login").lines().toList().getLast())) {
      // A sidecar redirects only an initial sync that has most of its work ahead.
      for (int i = 0; i < 60; i++) {
        client
            .getDatabase("test")
            .getCollection("c" + i)
            .insertOne(new Document("text", "x".repeat(10_000)));
      }
    }
    west.up("--standby-of=" + east.state());
    awaitSite(west, "standby", "replicating");
    String uri = east.ok("uri", "--login").lines().toList().getLast();
    second.annotate(Annotations.STANDBY_RELAY, "true");
    try (MongoClient client = MongoClients.create(uri);
        Writer writer = Writer.start(uri, "numbers")) {
      awaitChain(client, 0, 2);
      List<Document> members = members(client);
      assertThat(initialSyncSource(0)).isEqualTo(members.get(secondary(members, 0)).get("name"));
      assertThat(initialSyncSource(1)).isEqualTo(members.get(2).get("name"));
      assertThat(west.ok("status")).doesNotContain("switch has");

      String uid = second.pod("mongo-0").getMetadata().getUid();
      second.delete("mongo-0");
      second.awaitSuccessor("mongo-0", uid);
      west.ok("status", "--wait");
      awaitChain(client, 0, 2);

      west.ok("standby", "switch", "--timeout=3m");
      awaitChain(client, 2, 0);
      Writes.assertFlawless("a switch", writer);
    }
  }

  @Test
  @Tag("long")
  @Needs(Need.RESTIC)
  void aMemberOfAStandbyIsSeededAndHasAllWritesAfterASwitch() {
    String uri = east.ok("uri", "--login").lines().toList().getLast();
    insert(uri, "before the backup");
    west.up("--standby-of=" + east.state(), "--backup=" + second.backups().repository());
    awaitSite(west, "standby", "replicating");
    second.backups().seedAtAnySize();
    west.ok("status", "--wait");
    west.ok("backup", "now", "--timeout=5m");
    insert(uri, "after the backup");

    west.ok("scale", "statefulset/mongo", "--replicas=2");
    west.ok("status", "--wait");

    assertThat(second.log("mongo-1", "seed")).contains("Seeded from the backup");
    west.ok("standby", "switch", "--timeout=3m");
    try (MongoClient client = MongoClients.create(uri)) {
      orders(client).withWriteConcern(WriteConcern.W3).insertOne(new Document("_id", "switched"));
    }
    String credentials = uri.replaceFirst("mongodb://(.*)@.*", "$1");
    try (MongoClient seeded = second.as(credentials).connect(1)) {
      assertThat(orders(seeded).distinct("_id", String.class))
          .containsExactlyInAnyOrder("before the backup", "after the backup", "switched");
    }
  }

  /** Each site has two members, from this index on. */
  private static void awaitChain(MongoClient client, int active, int standby) {
    TestSet.patiently("one oplog stream, from a secondary")
        .during(Duration.ofSeconds(3))
        .untilAsserted(() -> {
          List<Document> members = members(client);
          assertThat(members).hasSize(4);
          assertThat(members.subList(standby, standby + 2))
              .extracting(it -> it.getString("syncSourceHost"))
              .containsExactly(
                  members.get(secondary(members, active)).getString("name"),
                  members.get(standby).getString("name"));
        });
  }

  private static int secondary(List<Document> members, int active) {
    return members.get(active).getString("stateStr").equals("PRIMARY") ? active + 1 : active;
  }

  private static List<Document> members(MongoClient client) {
    return client
        .getDatabase("admin")
        .runCommand(new Document("replSetGetStatus", 1))
        .getList("members", Document.class);
  }

  /** The source of the last attempt, from mongod's log. */
  private String initialSyncSource(int ordinal) {
    String log = second.log(second.name() + "-" + ordinal, "mongo");
    return Pattern.compile("\"status\":\"OK\",\"syncSource\":\"([^\"]+)")
        .matcher(log)
        .results()
        .toList()
        .getLast()
        .group(1);
  }

  private static void awaitSite(Cli site, String role, String state) {
    site.awaitStatus(it -> it.contains("\"role\":\"%s\",\"state\":\"%s\"".formatted(role, state)));
  }

  private static void insert(String uri, String id) {
    try (MongoClient client = MongoClients.create(uri)) {
      orders(client).insertOne(new Document("_id", id));
    }
  }

  private static MongoCollection<Document> orders(MongoClient client) {
    return client.getDatabase("test").getCollection("orders");
  }

  private static String contents(Path directory) throws IOException {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return text.toString();
  }
}
