package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.mongodb.BackupLock;
import io.setkeeper.mongodb.CheckpointHold;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.time.Instant;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.bson.Document;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The backups of a set that begins with one member, while clients write. */
@Needs({Need.MONGOD, Need.RESTIC})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SingleMemberBackupIT {
  @RegisterExtension
  private static final TestSet set =
      TestSet.inSandbox()
          .backups(BackupsBy.UP)
          .options("--replicas=1", "--backup-pause-writes")
          .build();

  @Test
  @Order(1)
  @Tag("long")
  void aBackupOfThePrimaryPassesItsRestoreTestAndRestores() throws Exception {
    try (MongoClient client = set.connect();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      MongoCollection<Document> large = client.getDatabase("shop").getCollection("large");
      large.insertMany(IntStream.range(0, 3000).mapToObj(id -> noise().append("_id", id)).toList());
      AtomicBoolean writes = new AtomicBoolean(true);
      Future<?> writer =
          threads.submit(() -> {
            for (int i = 0; writes.get(); i++) {
              large.replaceOne(new Document("_id", i * 7 % 3000), noise());
            }
          });
      try {
        assertThat(set.cli().ok("backup", "now"))
            .contains("It paused the writes for", "found identical data");
      } finally {
        writes.set(false);
      }
      writer.get();
    }
    assertThat(set.cli().ok("status")).contains("The last base backup paused the writes for");

    assertThat(Status.of(set.cli()).at("/backup/pauseMillis").asLong()).isPositive();
    assertThat(set.cli().ok("logs", "mongo-0", "-c", "backup")).doesNotContain("Copying again");
    assertThat(set.orders().idsAt(set.orders().add("after"))).containsExactly("after");
  }

  @Test
  @Order(2)
  void writesAndCheckpointsResumeAfterTheirHolderIsGone() {
    String uri = set.cli().ok("uri").strip() + "&appName=";
    try (MongoClient hold = set.connect(uri + CheckpointHold.HOLDER);
        MongoClient lock = set.connect(uri + BackupLock.HOLDER)) {
      new CheckpointHold(member(hold)).take(Instant.now());
      new BackupLock(member(lock)).take(true);
    }

    try (MongoClient client = set.connect(0)) {

      BsonDocument delay = BsonDocument.parse("{getParameter: 1, syncdelay: 1}");
      TestSet.patiently("writes and checkpoints")
          .until(() ->
              !Backups.isLocked(client)
                  && member(client).run("admin", delay).getNumber("syncdelay").intValue() == 60);
    }
  }

  @Test
  @Order(3)
  @Tag("long")
  void aSecondMemberTakesOverTheBackups() {
    set.scale(2);
    set.awaitReady(2);
    TestSet.patiently("a lock of the secondary")
        .until(
            () -> set.backups().report().at("/progress/lock/pod").asString("").equals("mongo-1"));

    assertThat(set.cli().ok("backup", "now")).contains("found identical data");
  }

  private static BackupLock.Member member(MongoClient client) {
    return (db, it) -> client.getDatabase(db).runCommand(it, BsonDocument.class);
  }

  private static Document noise() {
    byte[] bytes = new byte[10_000];
    ThreadLocalRandom.current().nextBytes(bytes);
    return new Document("bytes", bytes);
  }
}
