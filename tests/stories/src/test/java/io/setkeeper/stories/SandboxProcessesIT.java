package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.bson.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A sandbox whose processes are started again, stopped and killed. Each test begins with three
 * healthy members.
 */
@Tag("long")
class SandboxProcessesIT {
  @RegisterExtension private static final TestSet set = TestSet.inSandbox().build();
  private static final Cli setkeeper = set.cli();
  private JsonNode status = MissingNode.getInstance();

  @BeforeEach
  void threeHealthyMembers() {
    status = Status.of(setkeeper);
    if (!areThreePods(status)) {
      setkeeper.ok("scale", "statefulset/mongo", "--replicas=3");
      status = Status.await(setkeeper, SandboxProcessesIT::areThreePods);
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

  private static JsonNode awaitVoters(int wanted) {
    return Status.awaitHealthy(setkeeper, status -> voters(status) == wanted);
  }

  private static int voters(JsonNode status) {
    int votes = 0;
    for (JsonNode member : status.path("members")) {
      votes += member.path("votes").asInt();
    }
    return votes;
  }

  private static MongoClient client(String uri) {
    return MongoClients.create(
        MongoClientSettings.builder()
            .applyConnectionString(new ConnectionString(uri))
            .applyToClusterSettings(c -> c.serverSelectionTimeout(60, TimeUnit.SECONDS))
            .build());
  }

  private static MongoCollection<Document> collection(MongoClient client, String name) {
    return client
        .getDatabase("story")
        .getCollection(name)
        .withWriteConcern(WriteConcern.MAJORITY.withWTimeout(30, TimeUnit.SECONDS));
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
      awaitVoters(3);

      assertThat(writer.finish().missing()).isEmpty();
    }
  }

  @Test
  void downAndUpKeepTheData() {
    String token = UUID.randomUUID().toString();
    try (MongoClient client = client(setkeeper.ok("uri"))) {
      collection(client, "kept").insertOne(new Document("_id", token));
    }
    setkeeper.ok("down");
    assertThat(setkeeper.run("status").exitCode()).isEqualTo(2);
    setkeeper.ok("up", "--detach", "--timeout", "180");

    try (MongoClient client = client(setkeeper.ok("uri"))) {
      assertThat(collection(client, "kept").find(new Document("_id", token))).hasSize(1);
    }
  }

  @Test
  void aServerThatCrashedIsTakenOver() {
    String token = UUID.randomUUID().toString();
    try (MongoClient client = client(setkeeper.ok("uri"))) {
      collection(client, "crash").insertOne(new Document("_id", token));
    }
    kill(serverPid());
    String said = setkeeper.ok("up", "--detach", "--timeout", "180");

    assertThat(said).doesNotContain("already running");
    try (MongoClient client = client(setkeeper.ok("uri"))) {
      assertThat(collection(client, "crash").find(new Document("_id", token))).hasSize(1);
    }
  }

  private static long serverPid() {
    try {
      return Long.parseLong(Files.readString(setkeeper.state().resolve("ready")).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void kill(long pid) {
    assertThat(ProcessHandle.of(pid).map(ProcessHandle::destroyForcibly)).contains(true);
  }
}
