package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.PersistedState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TerminationGrantsTest {
  private static PersistedState.Initiated record(String... departures) {
    PersistedState.Initiated record =
        new PersistedState.Initiated("7", Scene.SET_ID, 2).withOldestVersion(5);
    for (String pod : departures) {
      record = record.departing(pod);
    }
    return record;
  }

  /** A secondary whose pod terminates. */
  private static Scene leaving(int ordinal, String... departures) {
    return Scene.wholeSetOf(3)
        .self(ordinal)
        .terminating(ordinal)
        .cached()
        .record(record(departures));
  }

  private static PersistedState written(Scene scene) {
    return Expect.action(scene, Action.WriteRecord.class).to();
  }

  @Test
  void aMongodThatMayEndIsNotedBeforeItEnds() {
    assertThat(leaving(2).gate()).isInstanceOf(PreStopCheck.Granted.class);
    assertThat(written(leaving(2).firstSeenAgo(Duration.ofSeconds(5))))
        .isEqualTo(record("mongo-2"));
    assertThat(leaving(2, "mongo-2").gate()).isInstanceOf(PreStopCheck.Open.class);
  }

  @Test
  void aMemberWaitsTwoSecondsForTheDeletionOfLowerOrdinals() {
    Expect.waits(leaving(2).firstSeenAgo(Duration.ofMillis(1900)), "deletion of other pods");
    assertThat(written(leaving(2).firstSeenAgo(Duration.ofSeconds(2))))
        .isEqualTo(record("mongo-2"));
  }

  @Test
  void theLowestOrdinalWaitsForNoDeletion() {
    Scene lowest =
        leaving(0)
            .sees(0, MemberState.SECONDARY, Scene.HEAD)
            .sees(1, MemberState.PRIMARY, Scene.HEAD);
    assertThat(written(lowest.firstSeenAgo(Duration.ZERO))).isEqualTo(record("mongo-0"));
  }

  @Test
  void aShortGracePeriodShortensTheWaitForDeletions() {
    Duration grace = Duration.ofSeconds(4);
    Expect.waits(
        leaving(2).terminating(2, grace).firstSeenAgo(Duration.ofMillis(900)),
        "deletion of other pods");
    assertThat(written(leaving(2).terminating(2, grace).firstSeenAgo(Duration.ofSeconds(1))))
        .isEqualTo(record("mongo-2"));
  }

  @Test
  void aClockThatIsSetBackEndsTheWaitForDeletions() {
    assertThat(written(leaving(2).firstSeenAgo(Duration.ofMinutes(-1))))
        .isEqualTo(record("mongo-2"));
  }

  @Test
  void aMemberWaitsForNoDeletionIfAllLowerOrdinalsTerminate() {
    Scene second =
        Scene.wholeSetOf(5)
            .self(1)
            .sees(0, MemberState.SECONDARY, Scene.HEAD)
            .sees(4, MemberState.PRIMARY, Scene.HEAD)
            .terminating(0)
            .terminating(1)
            .cached()
            .record(record());
    assertThat(written(second.firstSeenAgo(Duration.ZERO))).isEqualTo(record("mongo-1"));
  }

  /** The second sidecar's watch has not shown yet that the first pod terminates. */
  @Test
  void whileOneIsUnavailableNoOtherMayEnd() {
    assertThat(leaving(2, "mongo-1").gate()).isInstanceOf(PreStopCheck.Shut.class);
    Expect.waits(leaving(2, "mongo-1"), "mongo-0 is primary");
  }

  @Test
  void aMemberThatTheSetNeedsIsNotNoted() {
    Expect.waits(leaving(2).down(1), "mongo-0 is primary");
  }

  @Test
  void aReturningMemberClearsItsGrant() {
    Scene back = Scene.wholeSetOf(3).self(2).cached().record(record("mongo-1", "mongo-2"));
    assertThat(written(back)).isEqualTo(record("mongo-1"));
  }

  @Test
  void whoIsBackAsThePrimaryDoesTheSame() {
    assertThat(written(Scene.wholeSetOf(3).record(record("mongo-0")))).isEqualTo(record());
  }

  @Test
  void whoStillSyncsIsNotBack() {
    Scene syncing =
        Scene.wholeSetOf(3)
            .self(2)
            .sees(2, MemberState.STARTUP2, Scene.HEAD)
            .cached()
            .record(record("mongo-2"));
    Expect.waits(syncing, "mongo-0 is primary");
  }

  @Test
  void inAPausedSetTheMembersOwnWordsDecide() {
    Scene paused = leaving(2, "mongo-1").annotations(Asked.pause());
    assertThat(paused.gate()).isInstanceOf(PreStopCheck.Open.class);
    Expect.waits(paused, "paused");
  }
}
