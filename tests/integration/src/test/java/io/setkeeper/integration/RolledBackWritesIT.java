package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.Signals;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A primary that acknowledges writes with {@code w: 1}, and fails before another member has them.
 */
@Tag("releases")
@Needs(Need.MONGOD)
class RolledBackWritesIT {
  private static final String LOSS = "500 writes (500 inserts) to shop.orders";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @RegisterExtension
  private static final TestSet set = TestSet.inSandbox().options("--auth").build();

  private static final Cli setkeeper = set.cli();

  @Test
  void theOwnerIsToldAndTheDocumentsAreSavedBeforeTheVolumeIsDeleted(@TempDir Path directory) {
    String pod = loseWrites();

    Status.awaitHealthy(setkeeper, it -> it.path("warnings").toString().contains(LOSS));
    Shell shell = new Shell(setkeeper, directory);
    shell.follow(setkeeper.ok("status"), "cp -R");
    // MongoDB 8.3 also saves the oplog entries, which have the documents a second time.
    assertThat(
            shell.ok("grep -rao --exclude-dir=local.oplog.rs lost-order rollback-" + pod).lines())
        .hasSize(500);
    assertThat(setkeeper.ok("explain")).contains(LOSS);
    TestSet.patiently("the history")
        .atMost(TIMEOUT)
        .until(() -> setkeeper.ok("history").contains(LOSS));

    // The new pod knows of the rollback only from its volume.
    long before = Status.pid(Status.of(setkeeper), pod, "mongo");
    setkeeper.ok("delete", "pod/" + pod);
    Status.awaitHealthy(
        setkeeper,
        it ->
            Status.process(it, pod, "mongo").filter(pid -> pid != before).isPresent()
                && it.path("warnings").toString().contains(LOSS));
    assertThat(
            setkeeper.ok(
                "resize", "statefulset/mongo", "--new-volumes", "--storage", "20Gi", "--dry-run"))
        .contains(LOSS);
    shell.ok("mkdir repository && git init -q repository");
    assertThat(
            setkeeper.ok(
                "replace",
                "pod/" + pod,
                "--initial-sync",
                "--save-to=" + directory.resolve("repository")))
        .containsSubsequence("Saved the rollback files of " + pod, LOSS, "Deleting the pod");
    assertThat(
            shell
                .ok("grep -rao --exclude-dir=local.oplog.rs lost-order repository/setkeeper-saved")
                .lines())
        .hasSize(500);
    assertThat(shell.ok("git -C repository status --porcelain")).isEmpty();
    assertThat(setkeeper.ok("status")).doesNotContain(LOSS);
  }

  /** Returns the pod that has lost them. The sandbox restarts the secondaries. */
  private static String loseWrites() {
    JsonNode status = Status.of(setkeeper);
    String primary = status.path("primary").asString();
    String uri = setkeeper.ok("uri", "--login").lines().toList().getLast();
    try (MongoClient client = MongoClients.create(uri)) {
      Orders.of(client).withWriteConcern(WriteConcern.W3).insertOne(new Document());
      Stream.of("mongo-0", "mongo-1", "mongo-2")
          .filter(pod -> !pod.equals(primary))
          .forEach(pod -> signal("KILL", status, pod));
      Orders.of(client)
          .withWriteConcern(WriteConcern.W1)
          .insertMany(
              IntStream.range(0, 500).mapToObj(_ -> new Document("item", "lost-order")).toList());
      signal("STOP", status, primary);
      try (MongoClient next = MongoClients.create(uri)) {
        await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .until(() -> Orders.of(next).insertOne(new Document()).wasAcknowledged());
      } finally {
        signal("CONT", status, primary);
      }
    }
    return primary;
  }

  private static void signal(String name, JsonNode status, String pod) {
    Signals.send(name, Status.pid(status, pod, "mongo"));
  }
}
