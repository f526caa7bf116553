package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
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
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two sandboxes with one member each are the sites of a replica set with authentication. */
@Needs(Need.MONGOD)
@Tag("releases")
class StandbyIT {
  @RegisterExtension
  private final TestSet first =
      TestSet.inSandbox().options("--replicas=1", "--auth", "--port=" + ClosedPort.free()).build();

  @RegisterExtension private final TestSet second = TestSet.inSandbox().stopped().build();

  private final Cli east = first.cli();
  private final Cli west = second.cli();

  @Test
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
