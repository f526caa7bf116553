package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.nio.file.Path;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The end of a primary, announced or not. The mongod's preStop hook calls its sidecar. */
@Tag("releases")
class HandOverIT {
  @TempDir private static Path folder = Path.of("");
  private static Cli setkeeper = Cli.sandbox(folder, folder);
  private JsonNode before = MissingNode.getInstance();

  @BeforeAll
  static void up() throws IOException {
    setkeeper = Cli.sandbox(folder, folder.resolve("state"));
    setkeeper.up("-f", Hook.manifests(folder).toString());
  }

  @AfterAll
  static void down() {
    setkeeper.run("down", "--volumes");
  }

  @BeforeEach
  void threeHealthyMembers() {
    before = Status.awaitHealthy(setkeeper, status -> status.path("members").size() == 3);
  }

  @Test
  @Tag("long")
  void noRetryableWriteFailsWhenThePrimarysPodIsDeleted() throws Exception {
    String primary = before.path("primary").asString();
    try (Writer writer = Writer.start(setkeeper.ok("uri"), "handover")) {
      setkeeper.ok("delete", "pod/" + primary);
      Status.awaitHealthy(setkeeper, status -> !status.path("primary").asString().equals(primary));
      writer.awaitMore(10);
      Writer.Result result = writer.finish();

      assertThat(result.failed()).isEmpty();
      assertThat(result.missing()).isEmpty();
    }
  }

  @Test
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
    try (MongoClient client = MongoClients.create(setkeeper.ok("uri"))) {
      Document status = client.getDatabase("admin").runCommand(new Document("replSetGetStatus", 1));
      return status.get("electionCandidateMetrics", Document.class);
    }
  }
}
