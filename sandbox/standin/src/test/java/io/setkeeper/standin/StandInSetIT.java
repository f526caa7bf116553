package io.setkeeper.standin;

import static io.setkeeper.standin.InProcessSet.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.bson.Document;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replica sets of stand-ins in this process, accessed with the official driver. */
@Tag("long")
class StandInSetIT {
  @TempDir Path directory;

  private InProcessSet set;

  @BeforeEach
  void begin() {
    set = new InProcessSet(directory, 90);
  }

  @AfterEach
  void end() {
    set.close();
  }

  @Test
  void aSetOfOneIsWritableAndKeepsItsDataAfterARestart() throws Exception {
    set.start(1);
    set.initiate(1);
    set.writes(1, 20);
    set.stop(1);
    set.start(1);
    assertThat(set.count(1)).isEqualTo(20);
  }

  @Test
  void aMemberTellsTheNameOfItsSetBeforeItIsInitiated() throws Exception {
    set.start(1);
    Document parsed = set.ask(1, new Document("getCmdLineOpts", 1)).get("parsed", Document.class);
    assertThat(parsed).isEqualTo(Document.parse("{replication: {replSet: 'rs0'}}"));
  }

  @Test
  void theIdThatAnUpsertCreatesBeginsWithTheCurrentTime() throws Exception {
    set.start(1);
    set.initiate(1);
    Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    try (var direct = set.direct(1)) {
      Document upsert =
          new Document("q", new Document("k", 1))
              .append("u", new Document("$set", new Document("v", 1)))
              .append("upsert", true);
      Document reply =
          direct
              .getDatabase("test")
              .runCommand(new Document("update", "c").append("updates", List.of(upsert)));
      ObjectId id = reply.getList("upserted", Document.class).getFirst().getObjectId("_id");
      assertThat(id.getDate().toInstant()).isBetween(before, Instant.now());
    }
  }

  @Test
  void aSetThatHasGrownElectsANewPrimaryAfterAStepDown() throws Exception {
    set.grow();
    set.writes(3, 10);
    assertThat(set.ask(1, new Document("replSetStepDown", 60)).getDouble("ok")).isEqualTo(1);
    // It must refuse writes at once. Otherwise the driver would retry a refused write on it.
    assertThat(set.primary(1)).isZero();
    await().atMost(LONG).until(() -> set.primary(2, 3) != 0);
    assertThat(set.count(3)).isEqualTo(10);
  }

  @Test
  void noAcknowledgedWriteIsLostWhenThePrimaryDies() throws Exception {
    set.grow();
    set.writes(3, 30);
    set.stop(1);
    await().atMost(LONG).until(() -> set.primary(2, 3) != 0);
    assertThat(set.count(3)).isEqualTo(30);
  }

  @Test
  void aWipedMemberCopiesAllDataAgain() throws Exception {
    set.grow();
    set.writes(3, 10);
    set.stop(3);
    set.wipe(3);
    set.start(3);
    await()
        .atMost(LONG)
        .until(() -> set.states(1).equals(List.of("PRIMARY", "SECONDARY", "SECONDARY")));
    try (var direct = set.direct(3)) {
      assertThat(direct.getDatabase("test").getCollection("c").countDocuments()).isEqualTo(10);
    }
  }

  @Test
  void aRemovedMemberReportsItsRemoval() throws Exception {
    set.grow();
    set.reconfig(config -> set.members(config).removeLast());
    await().atMost(LONG).until(() -> set.refusal(3, new Document("replSetGetStatus", 1)) == 93);
    set.writes(2, 5);
    assertThat(set.count(2)).isEqualTo(5);
  }

  @Test
  void aSetOfOneCanBeRenamedAndThenGrow() throws Exception {
    set.start(1);
    set.start(2);
    set.initiate(1);
    set.rename(0, set.alias(1));
    set.reconfig(config -> set.members(config).add(set.member(1, 2)));
    await().atMost(LONG).until(() -> set.states(1).equals(List.of("PRIMARY", "SECONDARY")));
  }
}
