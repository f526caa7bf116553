package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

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

  /**
   * The quorum check uses the new config's heartbeat timeout, so the change must keep it. MongoDB
   * 8.0 can end the check of a second attempt sooner, which would hide a limit that is too short.
   * The check leaves the first attempt 3 s for its other work.
   */
  @Test
  void theFirstReconfigSucceedsAlthoughTheQuorumCheckWaitsForTheSecondary() {
    set.awaitWhole(3, 3);
    JsonNode status = Status.awaitMembers(set.cli(), 3);
    int silent = status.path("primary").asString().equals("mongo-2") ? 1 : 2;
    String pod = "mongo-" + silent;
    long pid = Status.pid(status, pod, "mongo");
    long failedBefore = failedReconfigs();
    Signals.send("STOP", pid);
    try {
      set.annotate("setkeeper.io/member-" + silent, "{\"priority\": 0.5}");

      TestSet.patiently("the new priority")
          .until(() -> set.seen().member(pod).orElseThrow().priority() == 0.5);
    } finally {
      Signals.send("CONT", pid);
    }

    assertThat(failedReconfigs()).as("failed reconfigs").isEqualTo(failedBefore);
    Document reply = set.runOnPrimary(new Document("replSetGetConfig", 1));
    assertThat(reply.getEmbedded(List.of("config", "settings"), Document.class))
        .containsEntry("heartbeatTimeoutSecs", 10);
  }

  private static long failedReconfigs() {
    return set.runOnPrimary(new Document("serverStatus", 1))
        .getEmbedded(List.of("metrics", "commands", "replSetReconfig", "failed"), Number.class)
        .longValue();
  }
}
