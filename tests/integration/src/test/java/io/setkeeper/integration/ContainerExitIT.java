package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Manifests;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Writer;
import java.nio.file.Path;
import java.time.Duration;
import org.bson.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The exit of a sidecar, and of a primary with or without its preStop hook. The tests of the
 * sidecars run first, because they need a set in which no mongod has restarted.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContainerExitIT {
  private static final String SIDECAR = "mongo-sidecar";
  private static final String HOOK =
      """
              lifecycle:
                preStop:
                  httpGet: {path: prestop, port: 8427}
      """;

  @RegisterExtension
  private static final TestSet set =
      TestSet.inSandbox().files(ContainerExitIT::withTheHook).build();

  private static final Cli setkeeper = set.cli();

  private JsonNode before = MissingNode.getInstance();

  @BeforeEach
  void threeHealthyMembers() {
    before = Status.awaitMembers(setkeeper, 3);
  }

  @Test
  @Order(1)
  void eachSidecarHasItsOwnLogAlthoughAllShareAProcess() {
    assertThat(setkeeper.ok("logs", "mongo-0", "-c", SIDECAR))
        .contains("rs0 mongo-0 - Initiating rs0")
        .doesNotContain("mongo-1 - ", "mongo-2 - ");
    assertThat(setkeeper.state().resolve("server.log"))
        .content()
        .contains("Started container")
        .doesNotContain("Initiating");
  }

  @Test
  @Order(1)
  void aKilledSidecarStartsAgainOnItsPortAndNoOtherContainerEnds() {
    long pid = Status.pid(before, "mongo-1", SIDECAR);

    ProcessHandle.of(pid).orElseThrow().destroyForcibly();

    Status.awaitHealthy(
        setkeeper, now -> Status.process(now, "mongo-1", SIDECAR).orElse(pid) != pid);
    Path log = setkeeper.state().resolve("pods/default/mongo-1", SIDECAR, "log");
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(log).content().contains("Listening on", " is primary"));
    JsonNode processes = Status.of(setkeeper).path("processes");
    assertThat(processes.valueStream().map(it -> it.path("restarts").asInt()))
        .containsExactlyInAnyOrder(0, 0, 0, 0, 0, 1);
  }

  @Test
  @Tag("releases")
  @Tag("long")
  void noRetryableWriteFailsWhenThePrimarysPodIsDeleted() throws Exception {
    String primary = before.path("primary").asString();
    try (Writer writer = Writer.start(setkeeper.ok("uri"), "handover")) {
      setkeeper.ok("delete", "pod/" + primary);
      Status.awaitHealthy(setkeeper, status -> !status.path("primary").asString().equals(primary));
      writer.awaitMore(10);
      Writes.assertFlawless("the primary's pod deleted", writer);
    }
  }

  @Test
  @Tag("releases")
  void aKilledPrimaryIsReplacedByRequestNotAfterATimeout() throws Exception {
    long pid = Status.pid(before, before.path("primary").asString(), "mongo");
    try (Writer writer = Writer.start(setkeeper.ok("uri"), "killed")) {
      assertThat(ProcessHandle.of(pid).map(ProcessHandle::destroyForcibly)).contains(true);
      writer.awaitMore(10);
      Document election = lastElection();
      assertThat(election.get("electionTerm", Number.class).longValue())
          .isGreaterThan(before.path("config").path("term").asLong());
      assertThat(election.getString("lastElectionReason")).isEqualTo("stepUpRequest");
      assertThat(writer.finish().missing()).isEmpty();
    }
    Status.await(setkeeper, status -> status.path("primary").isString());
  }

  private static Document lastElection() {
    try (MongoClient client = set.connect()) {
      Document status = client.getDatabase("admin").runCommand(new Document("replSetGetStatus", 1));
      return status.get("electionCandidateMetrics", Document.class);
    }
  }

  /** The recipe's files with the hook, and with a grace period that is long enough for it. */
  private static Path withTheHook(Path directory) {
    return Manifests.copy(
        Manifests.RECIPE,
        directory.resolve("manifests"),
        text -> {
          if (!text.contains("kind: StatefulSet")) {
            return text;
          }
          String mounts = "        volumeMounts:\n";
          assertThat(text).containsOnlyOnce("Seconds: 10\n").containsOnlyOnce(mounts);
          return text.replace("Seconds: 10\n", "Seconds: 60\n").replace(mounts, HOOK + mounts);
        });
  }
}
