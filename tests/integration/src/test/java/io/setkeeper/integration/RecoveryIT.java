package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.MongoException;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.fixture.Signals;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Shell;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.bson.Document;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/**
 * The recipe's recovery from a killed sidecar, and from the loss of its majority. The tests of the
 * sidecars run first, because they need a set in which no mongod has restarted.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Needs({Need.KUBECTL, Need.MONGOD})
class RecoveryIT {
  /** Longer than two election timeouts of a real mongod. */
  private static final Duration TWO_ELECTIONS = Duration.ofSeconds(25);

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String SIDECAR = "mongo-sidecar";

  @RegisterExtension private static final TestSet set = TestSet.inSandbox().build();
  private static final Cli setkeeper = set.cli();

  @Test
  @Order(1)
  void eachSidecarHasItsOwnLogAlthoughAllShareAProcess() {
    Status.awaitMembers(setkeeper, 3);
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
    long pid = Status.pid(Status.awaitMembers(setkeeper, 3), "mongo-1", SIDECAR);

    ProcessHandle.of(pid).orElseThrow().destroyForcibly();

    Status.awaitHealthy(
        setkeeper, now -> Status.process(now, "mongo-1", SIDECAR).orElse(pid) != pid);
    Path log = setkeeper.state().resolve("pods/default/mongo-1", SIDECAR, "log");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(log).content().contains("Listening on", " is primary"));
    JsonNode processes = Status.of(setkeeper).path("processes");
    assertThat(processes.valueStream().map(it -> it.path("restarts").asInt()))
        .containsExactlyInAnyOrder(0, 0, 0, 0, 0, 1);
  }

  /** The pods come back with their volumes while the survivor is unreachable. */
  @Test
  @Tag("releases")
  void aMajorityThatWasGivenUpDoesNotElectASecondPrimary() throws Exception {
    write(1);
    loseTheMajority();
    runThePrintedRecovery();
    JsonNode alone = Status.await(setkeeper, s -> s.path("primary").asString().equals("mongo-0"));
    write(2);

    long survivor = Status.pid(alone, "mongo-0", "mongo");
    Signals.send("STOP", survivor);
    try {
      setkeeper.ok("scale", "statefulset/mongo", "--replicas=3");
      List<String> returned = List.of(address("mongo-1"), address("mongo-2"));
      Stream.of("mongo-1", "mongo-2").forEach(RecoveryIT::awaitHeld);
      ConditionFactory withoutPrimary =
          await()
              .atMost(TIMEOUT)
              .failFast(
                  "a second primary was elected",
                  () -> returned.stream().anyMatch(it -> says(it, "isWritablePrimary")));
      returned.forEach(it -> withoutPrimary.until(() -> says(it, "passive")));
      withoutPrimary
          .during(TWO_ELECTIONS)
          .until(() -> returned.stream().noneMatch(it -> says(it, "isWritablePrimary")));
    } finally {
      Signals.send("CONT", survivor);
    }

    Status.awaitMembers(setkeeper, 3);
    assertThat(written()).containsExactlyInAnyOrder(1, 2);
  }

  /** Keeps the members by an annotation, while their pods end. */
  private static void loseTheMajority() {
    set.annotate("setkeeper.io/size", "3");
    setkeeper.ok("scale", "statefulset/mongo", "--replicas=1");
    Status.await(
        setkeeper,
        s ->
            Stream.of("mongo-1", "mongo-2")
                .allMatch(pod -> Status.process(s, pod, "mongo").isEmpty()));
  }

  private static void runThePrintedRecovery() {
    String request = "setkeeper.io/recover-from='mongo-0@";
    awaitInLog("mongo-0", request);
    Shell.of(setkeeper.with(Map.of("KUBECONFIG", setkeeper.kubeconfig().toString())))
        .follow(setkeeper.ok("logs", "mongo-0", "-c", SIDECAR), "kubectl annotate", request);
  }

  private static void awaitHeld(String pod) {
    awaitInLog(pod, "Preventing an election among");
  }

  private static void awaitInLog(String pod, String text) {
    Path log = setkeeper.state().resolve("pods/default", pod, SIDECAR, "log");
    await()
        .atMost(TIMEOUT)
        .ignoreException(UncheckedIOException.class)
        .untilAsserted(() -> assertThat(log).content().contains(text));
  }

  /** The address of a pod's mongod, once the pod has one. */
  private static String address(String pod) {
    return await()
        .atMost(TIMEOUT)
        .until(
            () -> set.findPod(pod).map(it -> it.getStatus().getPodIP()).orElse(""),
            ip -> !ip.isEmpty());
  }

  /** Whether a field is true in a mongod's answer to hello. */
  private static boolean says(String address, String field) {
    try (MongoClient client =
        MongoClients.create(
            "mongodb://%s:27017/?directConnection=true&serverSelectionTimeoutMS=1000"
                .formatted(address))) {
      return client
          .getDatabase("admin")
          .runCommand(new Document("hello", 1))
          .getBoolean(field, false);
    } catch (MongoException unavailable) {
      return false;
    }
  }

  private static void write(int number) {
    try (MongoClient client = set.connect()) {
      client
          .getDatabase("story")
          .getCollection("recovery")
          .withWriteConcern(WriteConcern.MAJORITY)
          .insertOne(new Document("_id", number));
    }
  }

  private static Set<Integer> written() {
    Set<Integer> found = new HashSet<>();
    try (MongoClient client = set.connect()) {
      client
          .getDatabase("story")
          .getCollection("recovery")
          .find()
          .forEach(document -> found.add(document.getInteger("_id")));
    }
    return found;
  }
}
