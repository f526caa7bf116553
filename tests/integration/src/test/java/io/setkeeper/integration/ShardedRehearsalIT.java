package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A rehearsal of a sharded cluster with authentication and TLS. */
@Needs({Need.MONGOD, Need.RESTIC, Need.MONGOSH})
@Tag("long")
class ShardedRehearsalIT {
  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  @Test
  void aCopyWithBothShardsSurvivesTheFaultsAndOpensWithoutTheScrubbedData() throws IOException {
    Cli setkeeper = set.cli();
    Path files = set.directory().resolve("shop");
    setkeeper.bare().ok("create", "shop", "--shards=2", "--routers=1", "-o", files.toString());
    setkeeper.up(
        "-f",
        files.resolve("private/secrets.yaml").toString(),
        "-f",
        files.toString(),
        "--backup",
        set.backups().repository().toString());
    setkeeper.ok("status", "--wait", "--timeout=2m");
    try (MongoClient client = MongoClients.create(setkeeper.ok("uri", "--login"))) {
      Orders.of(client).insertOne(new Document("address", "Main Street 1"));
    }
    setkeeper.ok("backup", "now");
    Path scrub =
        Files.writeString(
            set.directory().resolve("scrub.js"),
            "db.getSiblingDB('shop').orders.updateMany({}, {$set: {address: 'removed'}})");

    // The script inherits the command's standard input, which must not be the test runner's.
    String said =
        new Cli(setkeeper.program(), setkeeper.place(), Duration.ofMinutes(15))
            .ok(
                "rehearse",
                "--keep",
                "--into=staging",
                "--scrub=" + scrub,
                "--output-dir=" + set.directory().resolve("staging"));

    System.out.println(said);
    assertThat(said)
        .contains("Rehearsal of cluster/shop")
        .containsPattern("passed +Pod deletion .* shop-shard-0-")
        .containsPattern("passed +Crash .* shop-shard-0-")
        .containsPattern("passed +Volume expansion");
    try (MongoClient copy = MongoClients.create(setkeeper.ok("uri", "--login", "-n", "staging"));
        MongoClient original =
            MongoClients.create(setkeeper.ok("uri", "--login", "-n", "default"))) {
      assertThat(Orders.of(copy).distinct("address", String.class)).containsExactly("removed");
      assertThat(Orders.of(original).distinct("address", String.class))
          .containsExactly("Main Street 1");
    }
    assertThat(setkeeper.ok("status", "-n", "default")).contains("Last rehearsal: passed");
    setkeeper.ok("rehearse", "--abort", "--into=staging", "--yes");
    assertThat(set.client().pods().inNamespace("staging").list().getItems()).isEmpty();
  }
}
