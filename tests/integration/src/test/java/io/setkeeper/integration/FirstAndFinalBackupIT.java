package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.bson.Document;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A set that gets backups after it was created, and is stopped while an application writes. */
@Tag("long")
@Needs({Need.MONGOD, Need.RESTIC})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FirstAndFinalBackupIT {
  @RegisterExtension private static final TestSet set = TestSet.inSandbox().build();

  private final Cli setkeeper = set.cli();
  private final Path repository = set.backups().repository();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

  @Test
  @Order(1)
  void theRecipeGetsBackupsWithTheDataThatItHad() {
    var _ = set.orders().add("before");
    assertThat(set.refused("backup", "now").out()).contains("statefulset/mongo has no backups");

    setkeeper.up(
        "--backup=" + repository,
        "--backup-every=12h",
        "--backup-keep=7d",
        "--backup-pause-writes");
    set.backups().awaitArchived(Instant.EPOCH);

    assertThat(setkeeper.ok("up", "--detach", "--backup=" + repository))
        .as("the same folder without the other options changes nothing")
        .doesNotContain("Replacing", "is backed up into");
    assertThat(setkeeper.ok("backup", "now"))
        .contains("The restore test found identical data")
        .doesNotContain("paused");
    assertThat(set.orders().idsAt(set.orders().add("after")))
        .containsExactlyInAnyOrder("before", "after");
    TestSet.patiently("the deletion of the temporary set")
        .until(() -> set.client().pods().inAnyNamespace().list().getItems().size() == 3);

    setkeeper.up("--backup=" + repository, "--backup-keep=3d");
    TestSet.patiently("the warning about the retention")
        .until(() -> setkeeper.run("status").all().contains("backup acknowledge --retention 3d"));
    assertThat(setkeeper.run("status").all()).contains("7d still applies");
    assertThat(set.refused("backup", "acknowledge", "--retention=2d").all())
        .contains("no retention 2d");
    assertThat(setkeeper.ok("backup", "acknowledge", "--retention=3d")).contains("Acknowledged");
    TestSet.patiently("the shorter retention")
        .until(() -> !set.backups().report().has("heldRetentions"));
  }

  @Test
  @Order(2)
  void downDeletesTheVolumesOnlyWhenEveryAcknowledgedWriteCanBeRestored() throws IOException {
    up();
    set.backups().awaitArchived(Instant.EPOCH);
    Path unplugged = Files.move(repository, repository.resolveSibling("unplugged"));

    Run refused = downWhileWriting();
    assertThat(refused.exitCode()).as(refused.out()).isEqualTo(2);
    assertThat(refused.out())
        .contains("volumes are kept", "down --volumes --force")
        .containsPattern("The writes after \\S+Z are missing");
    assertThat(setkeeper.run("down", "--volumes").out()).contains("volumes are kept");

    Files.move(unplugged, repository);
    up();
    assertThat(downWhileWriting().out()).contains("volumes are deleted").doesNotContain("Warning");

    setkeeper.ok(
        "restore", "--from=" + repository, "--to=latest", "--replicas=1", "--mongod=" + Cli.MONGOD);
    try (MongoClient client = set.connect()) {
      Orders.of(client).find().forEach(order -> acknowledged.remove(order.getString("_id")));
    }
    assertThat(acknowledged).as("the lost writes").isEmpty();
  }

  private void up() {
    setkeeper.up("--backup=" + repository);
  }

  private Run downWhileWriting() {
    try (MongoClient client = set.connect()) {
      int before = acknowledged.size();
      Thread writer = Thread.ofPlatform().start(() -> write(client));
      try {
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> acknowledged.size() > before);
        return setkeeper.run("down", "--volumes");
      } finally {
        writer.interrupt();
        Awaitility.await().until(() -> !writer.isAlive());
      }
    }
  }

  private void write(MongoClient client) {
    try {
      while (true) {
        String id = UUID.randomUUID().toString();
        Orders.of(client).withWriteConcern(WriteConcern.W1).insertOne(new Document("_id", id));
        acknowledged.add(id);
      }
    } catch (MongoException stopped) {
      // The set accepts no more writes.
    }
  }
}
