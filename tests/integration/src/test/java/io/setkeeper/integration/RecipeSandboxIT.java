package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import org.bson.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * The recipe in a sandbox, which is explained, and whose processes are started again, stopped and
 * killed. Each test begins with three healthy members.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecipeSandboxIT {
  @RegisterExtension private static final TestSet set = TestSet.inSandbox().build();
  private static final Cli setkeeper = set.cli();
  private JsonNode status = MissingNode.getInstance();

  @BeforeEach
  void threeHealthyMembers() {
    status = Status.of(setkeeper);
    if (!areThreePods(status)) {
      setkeeper.ok("scale", "statefulset/mongo", "--replicas=3");
      status = Status.await(setkeeper, RecipeSandboxIT::areThreePods);
    }
  }

  /**
   * Waits for healthy members with two containers each. A pod that was scaled down may still be
   * ending.
   */
  private static boolean areThreePods(JsonNode status) {
    return status.path("healthy").asBoolean()
        && status.path("members").size() == 3
        && status.path("processes").size() == 6;
  }

  /** This comes first, while the set has nothing to do and no volumes of former members. */
  @Test
  @Order(1)
  void aSetIsExplainedAndAPausedOneIsLeftAsItIs() {
    assertThat(setkeeper.ok("explain"))
        .contains("Nothing to do", "Config: unchanged.", "Nothing was changed.");
    int version = explanation().at("/config/version").asInt();
    assertThat(version).isPositive();

    set.annotate("setkeeper.io/paused", "true");
    try {
      setkeeper.ok("scale", "statefulset/mongo", "--replicas=5");
      TestSet.patiently("two new members in the plan")
          .untilAsserted(() -> assertThat(explanation().at("/next/diff")).hasSize(2));

      assertThat(setkeeper.ok("explain"))
          .contains("Paused by annotation", "Adding", "newcomers-without-vote");
      assertThat(explanation().at("/config/version").asInt()).isEqualTo(version);
      assertThat(explanation().at("/config/members")).hasSize(3);
      inAnyContext();
    } finally {
      setkeeper.ok("scale", "statefulset/mongo", "--replicas=3");
      set.annotate("setkeeper.io/paused", "false");
    }
  }

  private static JsonNode explanation() {
    return JsonMapper.shared().readTree(setkeeper.ok("explain", "-o", "json"));
  }

  /** A sandbox is also a cluster, whose mongods are reached through its port-forward. */
  private static void inAnyContext() {
    String kubeconfig = setkeeper.ok("kubeconfig");
    Run result =
        setkeeper.bare().run("explain", "--kubeconfig", kubeconfig, "--context", "setkeeper");

    assertThat(result.exitCode()).as(result.out()).isZero();
    assertThat(result.out()).contains("context setkeeper", "Adding").doesNotContain("unknown:");

    Run none = setkeeper.bare().run("explain", "--kubeconfig", kubeconfig, "--context", "prod");
    assertThat(none.exitCode()).isEqualTo(2);
    assertThat(none.out()).contains("There is no context 'prod'", "There are: setkeeper");
  }

  @Test
  void aSecondUpReportsTheRunningSandboxAndKeepsChanges() {
    setkeeper.ok("scale", "statefulset/mongo", "--replicas=4");
    String said = setkeeper.ok("up", "--detach", "--timeout", "180");

    assertThat(said).contains("already running", "kept with 4 replicas, not 3");
    assertThat(Status.of(setkeeper).path("members")).hasSize(4);
  }

  @Test
  void killingThePrimaryLosesNoAcknowledgedWrite() throws Exception {
    long pid = Status.pid(status, status.path("primary").asString(), "mongo");
    try (Writer writer = Writer.start(setkeeper.ok("uri"), "killed")) {
      kill(pid);
      writer.awaitMore(20);
      Status.awaitHealthy(
          setkeeper,
          it -> it.path("members").valueStream().mapToInt(m -> m.path("votes").asInt()).sum() == 3);

      assertThat(writer.finish().missing()).isEmpty();
    }
  }

  @Test
  void downAndUpKeepTheData() {
    writeWithAMajority("before down");

    setkeeper.ok("down");
    assertThat(setkeeper.run("status").exitCode()).isEqualTo(2);
    setkeeper.ok("up", "--detach", "--timeout", "180");

    assertThat(set.orders().ids()).contains("before down");
  }

  @Test
  void aServerThatCrashedIsTakenOver() throws IOException {
    writeWithAMajority("before the crash");

    kill(Long.parseLong(Files.readString(setkeeper.state().resolve("ready")).strip()));
    String said = setkeeper.ok("up", "--detach", "--timeout", "180");

    assertThat(said).doesNotContain("already running");
    assertThat(set.orders().ids()).contains("before the crash");
  }

  private static void writeWithAMajority(String id) {
    try (MongoClient client = set.connect()) {
      Orders.of(client)
          .withWriteConcern(WriteConcern.MAJORITY.withWTimeout(30, TimeUnit.SECONDS))
          .insertOne(new Document("_id", id));
    }
  }

  private static void kill(long pid) {
    assertThat(ProcessHandle.of(pid).map(ProcessHandle::destroyForcibly)).contains(true);
  }
}
