package io.setkeeper.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.fabric8.kubernetes.api.model.Secret;
import io.setkeeper.fixture.PersonalData;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
    Shell inFiles = new Shell(setkeeper, files);
    // Only the first shard gets the faults, and needs three members.
    inFiles.ok("sed -i 's/^  replicas: 3$/  replicas: 1/' shop-config.yaml shop-shard-1.yaml");
    // grep must find what the files have.
    inFiles.ok(
        "sed -i -E 's/^( +- )\"?--replSet/\\1--wiredTigerCollectionBlockCompressor=none\\n&/' *.yaml");
    setkeeper.up(
        "-f",
        files.resolve("private/secrets.yaml").toString(),
        "-f",
        files.toString(),
        "--backup",
        set.backups().repository().toString(),
        "--backup-pause-writes");
    setkeeper.ok("status", "--wait", "--timeout=2m");
    try (MongoClient client = administrator("default")) {
      shardByMail(client);
      assertThat(PersonalData.find(client)).contains("config.chunks", "config.changelog");
    }
    setkeeper.ok("backup", "now");
    Path scrub =
        Files.writeString(
            set.directory().resolve("scrub.js"),
            """
            use shop
            for (const people of [db.people, db.hashed]) {
              const all = people.find().toArray()
              people.deleteMany({})
              people.insertMany(all.filter(it => it._id != 'dan').map(it => ({...it, mail: it._id + '@removed'})))
            }
            """);

    // The script inherits the command's standard input, which must not be the test runner's.
    Cli process = new Cli(setkeeper.program(), setkeeper.place(), Duration.ofMinutes(15));
    Path futile =
        Files.writeString(set.directory().resolve("futile.js"), "db.persons.deleteMany({})");
    Run closed =
        process.run(
            "rehearse",
            "--keep",
            "--into=staging",
            "--scrub=" + futile,
            "--output-dir=" + set.directory().resolve("staging"));
    assertThat(closed.exitCode()).as("%s", closed).isOne();
    assertThat(closed.out())
        .contains("has not changed, deleted or dropped anything", "closed to applications");

    String said =
        process.ok(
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
    assertThat(said).contains("shop.people: 4 inserted, 5 deleted");
    try (MongoClient copy = administrator("staging");
        MongoClient original = administrator("default")) {
      for (String collection : List.of("people", "hashed")) {
        assertThat(
                copy.getDatabase("shop").getCollection(collection).distinct("mail", String.class))
            .containsExactlyInAnyOrder("ann@removed", "bob@removed", "cat@removed", "eve@removed");
      }
      assertThat(PersonalData.find(copy)).isEmpty();
      assertThat(copy.getDatabase("admin").runCommand(new Document("balancerStatus", 1)))
          .containsEntry("mode", "full");
      assertThat(PersonalData.find(original)).contains("shop.people");
    }
    Shell volumes = new Shell(setkeeper, setkeeper.state().resolve("volumes/staging"));
    assertThat(volumes.ok("grep -rlF %s .".formatted(PersonalData.KEPT))).contains("/collection-");
    assertThat(volumes.run("grep -rlF %s .".formatted(PersonalData.MARKER)))
        .extracting(Run::exitCode, Run::out)
        .containsExactly(1, "");
    assertThat(setkeeper.ok("status", "-n", "default")).contains("Last rehearsal: passed");
    setkeeper.ok("rehearse", "--abort", "--into=staging", "--yes");
    assertThat(set.client().pods().inNamespace("staging").list().getItems()).isEmpty();
  }

  private MongoClient administrator(String namespace) {
    Secret auth = set.client().secrets().inNamespace(namespace).withName("shop-auth").require();
    String password = new String(Base64.getDecoder().decode(auth.getData().get("password")), UTF_8);
    return MongoClients.create(
        set.cli()
            .with(Map.of("MONGODB_USERNAME", "setkeeper", "MONGODB_PASSWORD", password))
            .ok("uri", "--login", "-n", namespace));
  }

  /** Each address is a chunk's bound. Two migrations leave orphaned documents behind. */
  private static void shardByMail(MongoClient router) {
    MongoDatabase admin = router.getDatabase("admin");
    MongoDatabase shop = router.getDatabase("shop");
    List<String> shards =
        router
            .getDatabase("config")
            .getCollection("shards")
            .distinct("_id", String.class)
            .into(new ArrayList<>());
    admin.runCommand(
        new Document("enableSharding", "shop").append("primaryShard", shards.getFirst()));
    admin.runCommand(Document.parse("{shardCollection: 'shop.hashed', key: {mail: 'hashed'}}"));
    List<Document> people =
        Stream.of("ann", "bob", "cat", "dan", "eve").map(PersonalData::person).toList();
    shop.getCollection("people").insertMany(people);
    shop.getCollection("hashed").insertMany(people);
    shop.getCollection("people").createIndex(Document.parse("{mail: 1, site: -1}"));
    admin.runCommand(Document.parse("{shardCollection: 'shop.people', key: {mail: 1}}"));
    for (Document person : people) {
      Document key = new Document("mail", person.get("mail"));
      admin.runCommand(new Document("split", "shop.people").append("middle", key));
    }
    for (Document person : List.of(people.get(1), people.get(3))) {
      admin.runCommand(
          new Document("moveChunk", "shop.people")
              .append("find", new Document("mail", person.get("mail")))
              .append("to", shards.getLast()));
    }
  }
}
