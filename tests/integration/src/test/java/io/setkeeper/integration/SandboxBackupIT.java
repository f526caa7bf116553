package io.setkeeper.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.ArchiveDamage;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.bson.Document;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Restores in a sandbox that are not easy, and a repository that fails in every way. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SandboxBackupIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  // With the cache that a sandbox gives it, mongod 8.0 may refuse the largest document.
  @RegisterExtension
  private static final TestSet set =
      TestSet.inSandbox().mongodOption("--wiredTigerCacheSizeGB=1").backups(BackupsBy.UP).build();

  @Test
  @Order(1)
  void anIndexBuildThatWaitedForAllMembersIsFinishedAndTheLargestDocumentIsThere()
      throws Exception {
    Instant during;
    try (MongoClient client = set.connect();
        MongoClient slow = set.connect(1)) {
      MongoCollection<Document> orders = Orders.of(client);
      orders.insertOne(
          new Document("_id", "large").append("scan", new byte[16 * 1024 * 1024 - 64]));
      slow.getDatabase("admin").runCommand(Document.parse("{fsync: 1, lock: true}"));
      Document index =
          Document.parse(
              "{createIndexes: 'orders', indexes: [{key: {a: 1}, name: 'a'}], commitQuorum: 3}");
      Future<?> build =
          CompletableFuture.runAsync(() -> client.getDatabase("shop").runCommand(index));
      await().atMost(TIMEOUT).untilAsserted(() -> assertThat(orders.listIndexes()).hasSize(2));
      during = Backups.thisSecond();
      var _ = Backups.thisSecond();
      slow.getDatabase("admin").runCommand(new Document("fsyncUnlock", 1));
      build.get();
    }

    try (Connected past = Connected.of(set.cli(), "at", during.toString())) {
      List<Document> found =
          Orders.of(past.client())
              .find()
              .hintString("a")
              .projection(new Document("_id", 1))
              .into(new ArrayList<>());
      assertThat(found).containsExactly(new Document("_id", "large"));
    }
  }

  @Test
  @Order(2)
  void aRestoreThatIsBrokenOffOrKilledLeavesNothingAndTheNextOneContinues() throws Exception {
    String second = archived().toString();
    long sidecar = Status.pid(Status.of(set.cli()), "mongo-0", "mongo-sidecar");
    Process stopped = set.cli().builder("restore", "--to", second).start();
    String namespace = awaitLine(stopped, "namespace/").replaceFirst(".*/(\\S+) .*", "$1");
    awaitLine(stopped, "Fetching");
    stopped.destroy();
    stopped.waitFor();

    Process killed = set.cli().builder("restore", "--to", second).start();
    awaitLine(killed, "Applying");

    ProcessHandle.of(sidecar)
        .flatMap(ProcessHandle::parent)
        .orElseThrow()
        .children()
        .filter(it -> it.info().commandLine().orElse("").endsWith(".jar restore"))
        .forEach(ProcessHandle::destroyForcibly);

    assertThat(awaitLine(killed, "setkeeper: "))
        .contains("the container restore exited with code 137");
    assertThat(killed.waitFor()).isEqualTo(2);
    await()
        .atMost(TIMEOUT)
        .until(
            () -> set.cli().run("status", "-n", namespace).out().contains("There is no namespace"));
  }

  @Test
  @Order(3)
  void aWrongPasswordIsTold() throws IOException {
    Path file = set.backups().repository().resolve("password");
    String password = Files.readString(file);
    Files.writeString(file, "another");
    try {
      awaitTrouble("wrong password");
      assertThat(set.refused("restore", "--to", archived().toString()).out())
          .contains("wrong password");
    } finally {
      Files.writeString(file, password);
    }
  }

  @Test
  @Order(4)
  void whatIsWrittenWhileTheRepositoryIsUnavailableIsArchivedLater() throws IOException {
    Path config = set.backups().repository().resolve("config");
    Path moved = Files.move(config, set.directory().resolve("away"));
    Instant meanwhile = set.orders().add("meanwhile");
    try {
      awaitTrouble("Is there a repository");
    } finally {
      Files.move(moved, config);
    }

    assertThat(set.orders().idsAt(meanwhile)).contains("meanwhile");
  }

  /**
   * restic writes a lock before all else, so the directory of the locks stands for the whole disk.
   */
  @Test
  @Order(5)
  @Needs(Need.MOUNT_NAMESPACE)
  void aFullRepositoryIsToldAndCanStillBeRestoredFrom() throws IOException {
    String locks = set.backups().repository().resolve("locks").toString();
    Run.ok(List.of("mount", "-t", "tmpfs", "-o", "nr_inodes=1", "full", locks));
    try {
      assertThat(set.orders().idsAt(archived())).contains("meanwhile");
      awaitTrouble("no space left on device");
    } finally {
      Run.of(new ProcessBuilder("umount", "--lazy", locks));
    }
  }

  @Test
  @Order(6)
  void afterAllThatTheNextBackupVerifiesTheOneBeforeIt() {
    assertThat(set.backups().nextRestoreTest()).isEmpty();
    assertThat(set.cli().ok("status"))
        .contains("to any point in time since", ", identical.")
        .doesNotContain("gap");
  }

  @Test
  @Order(7)
  void theCopyBeforeADamagedOneRestoresItsSeconds() throws IOException {
    assertThat(set.backups().nextRestoreTest()).isEmpty();
    Instant second = set.orders().add("after the copy");
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(new ArchiveDamage(set.backups().repository())::changeOneByteOfACopy, _ -> true);

    set.backups().await(it -> it.at("/proof/fault").asString().contains("WiredTiger.turtle"));
    assertThat(set.orders().idsAt(second)).contains("after the copy");
  }

  @Test
  @Order(8)
  void oneChangedByteOfTheArchiveFailsTheNextRestoreTest() {
    // The repository may just be pruned.
    ArchiveDamage.Change damage =
        await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .until(new ArchiveDamage(set.backups().repository())::changeOneByte, _ -> true);

    assertThat(set.backups().nextRestoreTest()).contains("the archived oplog", damage.file());
    assertThat(set.cli().run("status").out()).contains("FAILED: the archived oplog");
    assertThat(set.refused("restore", "--to", damage.second().toString()).out())
        .contains(damage.file());
  }

  private static Instant archived() {
    return Instant.ofEpochSecond(Status.of(set.cli()).at("/backup/restorable/to").asLong());
  }

  private static void awaitTrouble(String words) {
    Status.awaitHealthy(
        set.cli(), status -> status.at("/backup/trouble").asString("").contains(words));
  }

  /** Reads a command's output up to a line that begins so, and returns that line. */
  private static String awaitLine(Process command, String begin) {
    List<String> said = new ArrayList<>();
    return command
        .inputReader(UTF_8)
        .lines()
        .peek(said::add)
        .filter(line -> line.startsWith(begin))
        .findFirst()
        .orElseThrow(() -> new AssertionError("It ended without '%s': %s".formatted(begin, said)));
  }
}
