package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoSecurityException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.IdleConsumer;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.SandboxSetup;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** The ways back to the time before an accident, in a sandbox. */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RestoreModesIT {
  @RegisterExtension
  private static final TestSet set =
      TestSet.inSandbox().secured().backups(BackupsBy.MODERNIZE).build();

  private static final Cli setkeeper = set.cli();
  private static final Orders orders = set.orders().in("default");

  private static Instant time = Instant.EPOCH;

  @BeforeAll
  static void anAccidentFollowsAWantedWrite() {
    time = orders.add("wanted");
    var _ = orders.add("accident");
  }

  /** It runs first, because it does not need the next report of the backups. */
  @Test
  @Order(1)
  void theMissingDocumentsAreRestoredIntoAnotherCollectionBesideTheOriginal() {
    try (MongoClient client = set.connect()) {
      MongoCollection<Document> other = client.getDatabase("shop").getCollection("other");
      other.insertOne(new Document("_id", "own"));

      setkeeper.ok(
          "restore", "--collection=shop.orders", "--as=shop.other", "--missing", "--to=" + time);

      assertThat(other.distinct("_id", String.class)).containsExactlyInAnyOrder("own", "wanted");
      assertThat(Orders.of(client).distinct("_id", String.class))
          .containsExactlyInAnyOrder("wanted", "accident");
    }
  }

  @Test
  @Order(2)
  void anUpdateIsUndoneWithoutTheLaterWritesAndItsConflictIsInAPrivateFile() throws IOException {
    try (MongoClient client = set.connect()) {
      Accidents shop = Accidents.in(setkeeper, client, "updated");
      shop.orders().updateMany(Filters.empty(), Updates.set("state", "cancelled"));
      shop.orders().updateOne(Filters.eq(1), Updates.set("note", "call first"));
      shop.orders().updateOne(Filters.eq(2), Updates.set("state", "shipped"));
      shop.orders().insertOne(new Document("_id", 200).append("state", "cancelled"));
      JsonNode event = shop.event("200 documents updated.*: state");

      assertThat(setkeeper.ok(Accidents.command(event, "--dry-run")))
          .containsPattern("state +200 +199 +1")
          .contains("To narrow it, use --field, --since or --until");
      assertThat(setkeeper.run(Accidents.command(event)).all()).contains("add --yes");
      assertThat(shop.count("cancelled")).containsExactly(200L);
      Run undo = setkeeper.run(Accidents.command(event, "--yes", "--save-to=" + set.directory()));

      assertThat(undo.exitCode()).as(undo.all()).isEqualTo(1);
      assertThat(shop.count("open", "paid", "shipped", "cancelled"))
          .containsExactly(99L, 100L, 1L, 1L);
      assertThat(shop.orders().countDocuments(Filters.eq("note", "call first"))).isOne();
      assertThat(undo.all()).doesNotContain("shipped", "cancelled", "worker");
      Path file = Path.of(undo.out().replaceFirst("(?s).*The conflicts are in (\\S+).*", "$1"));
      assertThat(file).content().contains("\"old\": \"open\"", "\"current\": \"shipped\"");
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .isEqualTo("rw-------");
      assertThat(setkeeper.ok("history")).contains("Undo ended: shop.updated: reverted 199 of 200");
    }
  }

  @Test
  @Order(3)
  void aDeleteIsUndoneWithoutTheDocumentThatWasErasedLaterAndThatUndoIsAnEvent() {
    try (MongoClient client = set.connect()) {
      Accidents shop = Accidents.in(setkeeper, client, "deleted");
      shop.orders().deleteMany(Filters.lt("_id", 50));
      shop.orders().deleteOne(Filters.eq(77));

      String said = setkeeper.ok(Accidents.command(shop.event("50 documents deleted.*"), "--yes"));

      assertThat(shop.orders().countDocuments()).isEqualTo(199);
      assertThat(shop.orders().countDocuments(Filters.eq(77))).isZero();
      JsonNode inserts = shop.event("50 documents inserted.*", "--inserts");
      assertThat(said)
          .contains("this run back: setkeeper undo " + inserts.path("event").asString());
    }
  }

  @Test
  void thePastIsListedWithOnlyTheRepositoryAndItsPassword() {
    set.backups().awaitArchived(time);
    assertThat(setkeeper.ok("backup", "list")).contains("can be restored");
    assertThat(setkeeper.ok("backup", "acknowledge")).contains("reports no lost backups");
    Cli elsewhere =
        setkeeper
            .bare()
            .with(
                Map.of("RESTIC_PASSWORD", set.secret("mongo-backup-password", "RESTIC_PASSWORD")));
    String from = "--from=" + set.backups().repository();
    assertThat(elsewhere.ok("backup", "list", from)).contains("mongo");
  }

  @Test
  void aRehearsalThatIsKilledIsAbortedAndTheNextOneKeepsACopyWithItsOwnPasswords() {
    set.backups().awaitArchived(time);
    String manifests = set.directory().resolve("staging").toString();
    String[] keep = {
      "rehearse",
      "-n",
      "default",
      "--keep",
      "--into=staging",
      "--replicas=1",
      "--output-dir=" + manifests
    };
    setkeeper.killAt("statefulset.apps/mongo created", keep);
    assertThat(setkeeper.ok("rehearse", "--abort", "--into=staging")).contains("Removed the copy");
    assertThat(set.client().secrets().inNamespace("staging").list().getItems()).isEmpty();

    assertThat(setkeeper.ok(keep)).contains("The copy is open in namespace staging");

    assertThat(setkeeper.ok("status", "-n", "default")).contains("Last rehearsal: passed");
    assertThat(Path.of(manifests, "statefulset.yaml"))
        .content()
        .doesNotContain("RESTIC", "name: restore");
    assertThatThrownBy(() -> set.orders().in("staging").ids())
        .isInstanceOf(MongoSecurityException.class);
    Cli withOwnSecrets = setkeeper.with(Map.of("MONGODB_USERNAME", "", "MONGODB_PASSWORD", ""));
    try (MongoClient copy =
        MongoClients.create(withOwnSecrets.ok("uri", "--login", "-n", "staging"))) {
      assertThat(Orders.of(copy).distinct("_id", String.class)).contains("wanted");
    }
    setkeeper.ok("rehearse", "--abort", "--into=staging", "--yes");
  }

  /** The intruder works on a copy of the repository, because the other tests still need it. */
  @Test
  void thePastIsReadFromAnIsolatedRepositoryAfterItsSourceWasForgedAndErased() {
    set.backups().awaitArchived(time);
    Path source = set.directory().resolve("source");
    Map<String, String> passwords =
        Map.of(
            "RESTIC_PASSWORD",
            set.secret("mongo-backup-password", "RESTIC_PASSWORD"),
            "ISOLATED_RESTIC_PASSWORD",
            "isolated");
    Shell intruder =
        new Shell(
            setkeeper.with(passwords).with(Map.of("RESTIC_REPOSITORY", source.toString())),
            set.directory());
    // A snapshot is written last, so it is copied first.
    intruder.ok(
        "mkdir source; cp -r backups/{snapshots,index,keys,config} source; cp -r backups/data source");
    Cli puller =
        setkeeper
            .bare()
            .with(passwords)
            .at(
                "--from=" + source,
                "--to=" + set.directory().resolve("isolated"),
                "--mongod=" + Cli.MONGOD);
    assertThat(puller.ok("backup", "pull", "--no-restore-test", "--verify"))
        .contains("Integrity check passed");
    Instant arrival = Backups.thisSecond().plusSeconds(1);

    intruder.ok(
        """
        real=$(restic snapshots --json --no-cache | grep -oE 'of=[^"]*","set=[^"]*","copy=[0-9]+' | tail -1 | tr -d '"')
        rm source/snapshots/*
        echo forged | restic backup --no-cache --stdin --tag "$real.%d.0"
        """
            .formatted(time.getEpochSecond()));

    Run alarmed = puller.run("backup", "pull");
    assertThat(alarmed.all())
        .contains(
            "it has lost backups of default/mongo",
            "The restore test of default/mongo FAILED",
            "Nothing expires");
    assertThat(alarmed.exitCode()).isEqualTo(1);
    Cli owner = setkeeper.bare().with(Map.of("RESTIC_PASSWORD", "isolated"));
    String from = "--from=" + set.directory().resolve("isolated");
    assertThat(owner.run("at", "latest", from).all())
        .contains("may be forged", "--received-before");
    try (Connected past =
        Connected.of(
            owner, "at", time.toString(), from, "--received-before=" + arrival, "--login")) {
      assertThat(Orders.of(past.client()).distinct("_id", String.class)).containsExactly("wanted");
      try (MongoClient old =
          MongoClients.create(
              past.uri().replaceFirst(":[^:@]*@", ":" + SandboxSetup.PASSWORD + "@"))) {
        assertThatThrownBy(() -> Orders.of(old).countDocuments())
            .isInstanceOf(MongoSecurityException.class);
      }
    }
    assertThat(puller.ok("backup", "pull", "--acknowledge")).contains("is acknowledged");
  }

  /** It runs last, because it restarts the members and their oplog archive. */
  @Test
  @Order(Integer.MAX_VALUE)
  void anAbortedInPlaceRestoreLeavesNothingAndTheNextOneSwitchesToThePastAndBack() {
    String[] restore = {"restore", "--in-place", "--to=" + time, "--yes", "--timeout=90s"};

    setkeeper.killAt("Created the staging StatefulSet", restore);
    setkeeper.ok("restore", "--in-place", "--abort");
    TestSet.patiently("only the members' PVCs").until(() -> set.pvcs().size() == 3);

    // The token is from after the staging.
    assertThat(setkeeper.run("restore", "--in-place", "--to=" + time, "--timeout=90s").all())
        .contains("The switch was not confirmed");
    IdleConsumer consumer;
    try (MongoClient client = set.connect()) {
      consumer = IdleConsumer.of(Orders.of(client));
    }
    assertThat(setkeeper.ok(restore)).contains("Earlier resume tokens now fail");
    assertThat(orders.ids()).containsExactly("wanted");
    try (MongoClient client = set.connect()) {
      consumer.assertCannotResume(Orders.of(client));
    }
    assertThat(setkeeper.ok("status")).contains("--in-place --finish", "--in-place --back");

    assertThat(setkeeper.ok("restore", "--in-place", "--back", "--timeout=90s"))
        .contains("change streams may resume")
        .doesNotContain("Restart your applications");
    assertThat(orders.ids()).containsExactlyInAnyOrder("wanted", "accident");

    assertThat(setkeeper.ok("history"))
        .contains("switched to the restored data", "switched to the previous data");
    assertThat(setkeeper.ok("restore", "--in-place", "--finish"))
        .contains("mongo-2-restored-")
        .doesNotContain("-previous-");
  }
}
