package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.fabric8.kubernetes.api.model.Event;
import io.setkeeper.fixture.Signals;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** Members that are locked, full, hung or killed, in everything that a person may look at. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Needs(Need.MONGOD)
class MemberConditionsIT {
  private static final int MOST_CONNECTIONS = 80;

  @RegisterExtension
  private static final TestSet set =
      TestSet.inSandbox()
          .options(
              manifest("access"),
              manifest("services"),
              manifest("statefulset"),
              "--mongod-option",
              "maxConns=" + MOST_CONNECTIONS)
          .build();

  private final Cli setkeeper = set.cli();

  @AfterEach
  void isHealthyAgain() {
    Status.awaitHealthy(setkeeper, it -> it.path("problems").isEmpty());
  }

  @Test
  void aLockThatIsLeftOnThePrimaryIsNamedAndLeftAlone() {
    String primary = Status.of(setkeeper).path("primary").asString();
    try (MongoClient client = set.connect()) {
      admin(client, new Document("fsync", 1).append("lock", true));
      try {
        awaitProblem(primary, "locked by fsyncLock");
        awaitRecords("Locked by fsyncLock", "Locked");
        assertThat(setkeeper.run("status").out()).contains("db.fsyncUnlock()");
        assertThat(setkeeper.ok("explain")).contains("locked by fsyncLock");
      } finally {
        assertThat(admin(client, new Document("fsyncUnlock", 1)).get("lockCount")).isEqualTo(0L);
      }
    }
    assertThat(Status.awaitHealthy(setkeeper, _ -> true).path("primary").asString())
        .isEqualTo(primary);
  }

  @Test
  void aPrimaryWithoutConnectionsLeftIsNamed() {
    String primary = Status.of(setkeeper).path("primary").asString();
    String uri =
        "mongodb://%s/?directConnection=true&heartbeatFrequencyMS=500".formatted(primaryAddress());
    List<MongoClient> leaked = new ArrayList<>();
    try {
      for (int i = 0; i < MOST_CONNECTIONS; i++) {
        leaked.add(MongoClients.create(uri));
      }
      awaitProblem(primary, "limit of connections");
      awaitRecords("No connections left", "NoConnections");
    } finally {
      leaked.forEach(MongoClient::close);
    }
  }

  @Test
  @Tag("long")
  void aHungPrimaryIsRestartedAndRejoins() {
    JsonNode before = Status.of(setkeeper);
    String primary = before.path("primary").asString();
    long pid = Status.pid(before, primary, "mongo");

    Signals.send("STOP", pid);

    Status.awaitHealthy(
        setkeeper,
        it -> Status.process(it, primary, "mongo").filter(now -> now != pid).isPresent());
    awaitRecords("Not responding", "NotResponding");
  }

  /** It runs after the other tests, because it restarts a mongod. */
  @Test
  @Order(Integer.MAX_VALUE)
  @Tag("releases")
  void aKilledPrimaryIsReplacedByRequestNotAfterATimeout() throws Exception {
    JsonNode before = Status.awaitMembers(setkeeper, 3);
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
  }

  private static Document lastElection() {
    try (MongoClient client = set.connect()) {
      Document status = admin(client, new Document("replSetGetStatus", 1));
      return status.get("electionCandidateMetrics", Document.class);
    }
  }

  /** Unlike the recipe, Setkeeper's own manifests have the restart probe. */
  private static String manifest(String name) {
    return "--filename=" + Checkout.ROOT.resolve("deploy/manifests/" + name + ".yaml");
  }

  private String primaryAddress() {
    try (MongoClient client = set.connect()) {
      return admin(client, new Document("hello", 1)).getString("primary");
    }
  }

  private void awaitProblem(String pod, String cause) {
    JsonNode status = Status.await(setkeeper, it -> it.path("problems").toString().contains(cause));
    assertThat(status.path("healthy").asBoolean()).isFalse();
    assertThat(status.path("problems").findValuesAsString("object")).contains("pod/" + pod);
  }

  private void awaitRecords(String mark, String event) {
    eventually().untilAsserted(() -> assertThat(setkeeper.ok("history")).contains(mark));
    eventually()
        .untilAsserted(() -> assertThat(set.events()).map(Event::getReason).contains(event));
  }

  private static ConditionFactory eventually() {
    return TestSet.patiently("the problem in the history and Events").atMost(Duration.ofMinutes(2));
  }

  private static Document admin(MongoClient client, Document command) {
    return client.getDatabase("admin").runCommand(command);
  }
}
