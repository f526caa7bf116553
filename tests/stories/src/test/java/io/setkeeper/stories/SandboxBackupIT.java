package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import io.setkeeper.testkit.ArchiveDamage;
import io.setkeeper.testkit.Cli;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Restores in a sandbox that are not easy, and a repository that fails in every way. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SandboxBackupIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  @TempDir private static Path folder = Path.of("");
  private static BackedUpSet set = BackedUpSet.in(folder);

  @BeforeAll
  static void up() throws IOException {
    set = BackedUpSet.in(folder);
    // With the cache that a sandbox gives it, mongod 8.0 may refuse the largest document.
    Path file = set.modernized().resolve("statefulset-mongo.yaml");
    Files.writeString(
        file,
        Files.readString(file).replaceFirst("( +- )rs0\n", "$0$1--wiredTigerCacheSizeGB=1\n"));
    set.up(Cli.MONGOD, "-f", String.valueOf(file.getParent()));
  }

  @AfterAll
  static void down() {
    set.down();
  }

  @Test
  @Order(1)
  void anIndexBuildThatWaitedForAllMembersIsFinishedAndTheLargestDocumentIsThere()
      throws Exception {
    Instant during;
    try (MongoClient client = set.client();
        MongoClient slow = set.client(1)) {
      MongoCollection<Document> orders = BackedUpSet.orders(client);
      orders.insertOne(
          new Document("_id", "large").append("scan", new byte[16 * 1024 * 1024 - 64]));
      slow.getDatabase("admin").runCommand(Document.parse("{fsync: 1, lock: true}"));
      Document index =
          Document.parse(
              "{createIndexes: 'orders', indexes: [{key: {a: 1}, name: 'a'}], commitQuorum: 3}");
      Future<?> build =
          CompletableFuture.runAsync(() -> client.getDatabase("shop").runCommand(index));
      await().atMost(TIMEOUT).untilAsserted(() -> assertThat(orders.listIndexes()).hasSize(2));
      during = BackedUpSet.thisSecond();
      var _ = BackedUpSet.thisSecond();
      slow.getDatabase("admin").runCommand(new Document("fsyncUnlock", 1));
      build.get();
    }

    List<Document> found =
        set.at(
            during,
            orders ->
                orders
                    .find()
                    .hintString("a")
                    .projection(new Document("_id", 1))
                    .into(new ArrayList<>()));

    assertThat(found).containsExactly(new Document("_id", "large"));
  }

  @Test
  @Order(2)
  void aRestoreThatIsBrokenOffOrKilledLeavesNothingAndTheNextOneGoesOn() throws Exception {
    String second = archived().toString();
    long sidecar = Status.pid(Status.of(set.setkeeper()), "mongo-0", "mongo-sidecar");
    Process stopped = set.setkeeper().builder("restore", "--to", second).start();
    String namespace =
        BackedUpSet.awaitLine(stopped, "namespace/").replaceFirst(".*/(\\S+) .*", "$1");
    BackedUpSet.awaitLine(stopped, "Fetching");
    stopped.destroy();
    stopped.waitFor();

    Process killed = set.setkeeper().builder("restore", "--to", second).start();
    BackedUpSet.awaitLine(killed, "Applying");

    ProcessHandle.of(sidecar)
        .flatMap(ProcessHandle::parent)
        .orElseThrow()
        .children()
        .filter(it -> it.info().commandLine().orElse("").endsWith(".jar restore"))
        .forEach(ProcessHandle::destroyForcibly);

    assertThat(BackedUpSet.awaitLine(killed, "setkeeper: "))
        .contains("the container restore exited with code 137");
    assertThat(killed.waitFor()).isEqualTo(2);
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                set.setkeeper()
                    .run("status", "-n", namespace)
                    .out()
                    .contains("There is no namespace"));
  }

  @Test
  @Order(3)
  void aWrongPasswordIsTold() throws IOException {
    Path file = set.repository().resolve("password");
    String password = Files.readString(file);
    Files.writeString(file, "another");
    try {
      awaitTrouble("wrong password");
      assertThat(refused(archived().toString())).contains("wrong password");
    } finally {
      Files.writeString(file, password);
    }
  }

  @Test
  @Order(4)
  void whatIsWrittenWhileTheRepositoryIsAwayIsArchivedLater() throws IOException {
    Path config = set.repository().resolve("config");
    Path away = Files.move(config, folder.resolve("away"));
    Instant meanwhile = set.order("meanwhile");
    try {
      awaitTrouble("Is there a repository");
    } finally {
      Files.move(away, config);
    }

    assertThat(set.ordersAt(meanwhile)).contains("meanwhile");
  }

  /** restic writes a lock before all else, so the folder of the locks stands for the whole disk. */
  @Test
  @Order(5)
  @Needs(Need.MOUNT_NAMESPACE)
  void aFullRepositoryIsToldAndCanStillBeRestoredFrom() throws IOException {
    String locks = set.repository().resolve("locks").toString();
    Run mounted = BackedUpSet.run("mount", "-t", "tmpfs", "-o", "nr_inodes=1", "full", locks);
    assertThat(mounted.exitCode()).as(mounted.out()).isZero();
    try {
      assertThat(set.ordersAt(archived())).contains("meanwhile");
      awaitTrouble("no space left on device");
    } finally {
      BackedUpSet.run("umount", "--lazy", locks);
    }
  }

  @Test
  @Order(6)
  void afterAllThatTheNextCopyProvesTheOneBeforeIt() {
    assertThat(set.nextProof()).isEmpty();
    assertThat(set.setkeeper().ok("status"))
        .contains("to any point in time since", ", identical.")
        .doesNotContain("gap");
  }

  @Test
  @Order(7)
  void theCopyBeforeADamagedOneRestoresItsSeconds() throws IOException {
    assertThat(set.nextProof()).isEmpty();
    Instant second = set.order("after the copy");
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(new ArchiveDamage(set.repository())::changeOneByteOfACopy, _ -> true);

    set.awaitBackup(it -> it.at("/proof/fault").asString().contains("WiredTiger.turtle"));
    assertThat(set.ordersAt(second)).contains("after the copy");
  }

  @Test
  @Order(8)
  void oneChangedByteOfTheArchiveFailsTheNextProof() {
    // The repository may just be pruned.
    ArchiveDamage.Change damage =
        await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .until(new ArchiveDamage(set.repository())::changeOneByte, _ -> true);

    assertThat(set.nextProof()).contains("the archived oplog", damage.file());
    assertThat(set.setkeeper().run("status").out()).contains("FAILED: the archived oplog");
    assertThat(refused(damage.second().toString())).contains(damage.file());
  }

  private static Instant archived() {
    return Instant.ofEpochSecond(Status.of(set.setkeeper()).at("/backup/restorable/to").asLong());
  }

  private static String refused(String time) {
    Run result = set.setkeeper().run("restore", "--to", time);
    assertThat(result.exitCode()).as(result.out()).isEqualTo(2);
    return result.out();
  }

  private static void awaitTrouble(String words) {
    Status.awaitHealthy(
        set.setkeeper(), status -> status.at("/backup/trouble").asString("").contains(words));
  }
}
