package io.setkeeper.integration;

import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Signals;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** A set with MongoDB's default timeouts, and a secondary that does not answer. */
@Tag("long")
@Needs(Need.MONGOD)
class SilentMemberIT {
  @RegisterExtension private static final TestSet set = TestSet.inSandbox().build();

  @Test
  void theConfigChangesAlthoughTheQuorumCheckWaitsForTheSecondary() {
    JsonNode status = Status.awaitMembers(set.cli(), 3);
    String secondary = status.path("primary").asString().equals("mongo-2") ? "mongo-1" : "mongo-2";
    long pid = Status.pid(status, secondary, "mongo");
    try (MongoClient client = set.connect()) {
      Signals.send("STOP", pid);
      set.annotate("setkeeper.io/election-timeout", "5s");

      TestSet.patiently("the new election timeout").until(() -> electionTimeout(client) == 5000);
    } finally {
      Signals.send("CONT", pid);
    }
  }

  private static long electionTimeout(MongoClient client) {
    return client
        .getDatabase("admin")
        .runCommand(new Document("replSetGetConfig", 1))
        .getEmbedded(List.of("config", "settings", "electionTimeoutMillis"), Number.class)
        .longValue();
  }
}
