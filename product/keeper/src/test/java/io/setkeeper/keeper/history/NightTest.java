package io.setkeeper.keeper.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.history.History;
import io.setkeeper.history.Journal;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the sidecars of a set record together. Their clocks are hours apart. */
class NightTest {
  private final Night night = new Night().is("PSS").write();

  @Test
  void aQuietSetCostsNoRequest() {
    night.requests = 0;
    night.at(5).is("PSS").write().at(90_000).is("PSS").write();

    assertThat(night.requests).isZero();
  }

  @Test
  void aChangeAmongFiftyMembersIsOneRequest() {
    Night large = new Night().is("P" + "S".repeat(49)).write();
    large.requests = 0;
    large.at(60).is("Px" + "S".repeat(48)).write();

    assertThat(large.requests).isOne();
    assertThat(large.lane("mongo-1")).isEqualTo("0 secondary, 60 away");
  }

  @Test
  void theNextPrimaryTellsOfTheDeadNodeFromWhenItFellSilent() {
    night.stored =
        new History(
            night.stored.lanes(),
            List.of(),
            Night.START.plusSeconds(3605),
            night.stored.recorder());
    night.term = 2;
    night.silence = Duration.ofSeconds(10);
    night.at(3610).is("dPS").write();

    assertThat(night.lane("mongo-0")).isEqualTo("0 primary, 3600 away");
    assertThat(night.lane(History.SET)).isEqualTo("0 primary, 3600 away, 3610 primary");
    assertThat(night.marks())
        .containsExactly("3610 mongo-0 Node failed", "3610 mongo-1 Elected primary");
  }

  @Test
  void anElectionIsRecordedAlthoughNoMongodAnsweredInThePassBefore() {
    night.at(100).sees(0, "?SS").sees(1, "P?S").sees(2, "PS?");
    night.term = 2;
    night.at(110).is("SPS").write();

    assertThat(night.marks()).containsExactly("110 mongo-1 Elected primary");
  }

  @Test
  void theLastSurvivorTellsOfTheTimeWithoutPrimary() {
    night.at(100).is("dSd").write();

    assertThat(night.lane(History.SET)).isEqualTo("0 primary, 100 away");
    assertThat(night.lane("mongo-1")).isEqualTo("0 secondary");
  }

  @Test
  void sidecarsWithoutAnyMongodStillRecord() {
    night.at(100).is("xxx").write();

    assertThat(night.lane("mongo-0")).isEqualTo("0 primary, 100 away");
    assertThat(night.lane("mongo-2")).isEqualTo("0 secondary, 100 away");
  }

  @Test
  void whatHappensWhileTheApiServerIsUnavailableIsWrittenLaterAndOnce() {
    night.at(100).is("PSx").at(200).is("PSS").at(300).is("xSS");
    night.term = 2;
    night.at(305).is("xPS").at(320).is("SPS").at(900).write();

    assertThat(night.lane("mongo-2")).isEqualTo("0 secondary, 100 away, 200 secondary");
    assertThat(night.lane("mongo-0")).isEqualTo("0 primary, 300 away, 320 secondary");
    assertThat(night.marks()).containsExactly("305 mongo-1 Elected primary");
  }

  @Test
  void aWriteWhoseAnswerWasLostIsNotDoubled() {
    night.decision =
        new Decision.Act(new Action.StepDown(), Reason.of("rule", "Stepping down", "it ends"));
    night.at(100).sees(0, "PSx").at(103).sees(0, "PSS");
    Journal unwritten = night.sidecar(0).journal;
    night.at(104).write();
    night.sidecar(0).journal = unwritten;
    night.at(110).write();

    assertThat(night.marks()).containsExactly("100 mongo-0 Stepping down");
    assertThat(night.lane("mongo-2")).isEqualTo("0 secondary, 100 away, 103 secondary");
  }

  @Test
  void aMemberThatIsCutOffDoesNotReportTheOthersAsUnavailable() {
    night.at(100).sees(0, "PSx").sees(2, "xxS").write().at(200).is("PSS").write();

    assertThat(night.lane(History.SET)).isEqualTo("0 primary");
    assertThat(night.lane("mongo-1")).isEqualTo("0 secondary");
    assertThat(night.lane("mongo-2")).isEqualTo("0 secondary, 100 away, 200 secondary");
  }

  @Test
  void aPrimaryThatHasMissedAnElectionWritesNoLane() {
    night.term = 2;
    night.at(100).sees(1, "xPS").write();
    night.term = 1;
    night.at(102).sees(0, "PxS").write();

    assertThat(night.lane("mongo-1")).isEqualTo("0 secondary, 100 primary");
  }

  @Test
  void aSetWhoseTermHasGoneBackIsRecordedAgain() {
    night.term = 9;
    night.at(100).is("SPS").write();
    night.term = 3;
    night.at(110).is("P").write().at(140).write();

    assertThat(night.lane("mongo-1")).isEqualTo("0 secondary, 100 primary, 110 absent");
  }

  @Test
  void theDeputyRecordsBesideAPrimaryWithAnOlderSidecar() {
    Night mixed = new Night().is("PSS");
    mixed.sidecars.remove(0);
    mixed.write().at(100).sees(2, "PxS").write();

    assertThat(mixed.lane("mongo-1")).isEqualTo("0 secondary, 100 away");
  }

  @Test
  void theTimeThatNoSidecarHasSeenIsUnknown() {
    night.at(100).sidecar(0).write(true);
    night.sidecars.clear();
    night.term = 2;
    night.at(500).is("PSS").write();

    assertThat(night.lane("mongo-0")).isEqualTo("0 primary, 100 unknown, 500 primary");
  }

  @Test
  void theRestartOfOneSidecarMakesNothingUnknown() {
    night.sidecars.remove(0);
    night.at(500).is("PSS").write();
    night.sidecars.remove(1);
    night.at(700).is("PSS").write();
    night.term = 2;
    night.at(900).is("SPS").write();

    assertThat(night.lane("mongo-0")).isEqualTo("0 primary, 900 secondary");
    assertThat(night.lane("mongo-1")).isEqualTo("0 secondary, 900 primary");
    assertThat(night.lane("mongo-2")).isEqualTo("0 secondary");
  }

  @Test
  void theRefusalAfterTheLossOfAllVolumesIsRecorded() {
    night.sidecars.clear();
    night.decision =
        new Decision.Refuse(Reason.of("rule", "Not initiating", "no volume has the set"));
    night.at(100).is("e").write();

    assertThat(night.marks()).containsExactly("100 mongo-0 Not initiating");
    assertThat(night.lane(History.SET)).isEqualTo("0 unknown, 100 away");
  }

  @Test
  void onlyAPrimaryOfTheSameTermIsKnownWhileAllSidecarsWereDown() {
    night.sidecars.clear();
    night.at(500).is("PSS").write();

    assertThat(night.lane("mongo-1")).isEqualTo("0 unknown, 500 secondary");

    assertThat(night.lane("mongo-0")).isEqualTo("0 primary");
  }

  @Test
  void aWriteWithATimeInTheFutureDoesNotStopTheHistory() {
    night.stored =
        new History(
            night.stored.lanes(),
            List.of(),
            Night.START.plusSeconds(99_999),
            night.stored.recorder());
    night.at(100).is("PSx").write().at(200).is("PSS").write();

    assertThat(night.lane("mongo-2")).isEqualTo("0 secondary, 100 away, 200 secondary");
  }

  @Test
  void aRefusalOfAllSidecarsIsOneMarkAndOneWrite() {
    night.writes = 0;
    night.decision = new Decision.Refuse(Reason.of("rule", "Not going on", "a person must help"));
    night.at(100).is("PSS").write().at(200).is("PSS").write();

    assertThat(night.marks()).containsExactly("100 mongo-0 Not going on");
    assertThat(night.writes).isOne();
  }

  @Test
  void aBackupAndItsRestoreTestAreRecordedOnceAlthoughAnotherPodReportsThemAgain() {
    night.backups =
        Optional.of(
            new BackupReport(
                Night.START,
                List.of(),
                Optional.of(Night.START.plusSeconds(50)),
                Optional.of(
                    new RestoreTestResult(Night.START.plusSeconds(90), Duration.ofSeconds(30), "")),
                ""));
    night.at(100).sees(0, "PSS").write().at(5000).sees(1, "PSS").write();

    assertThat(night.marks())
        .containsExactly("50  Base backup completed", "90  Restore test passed");
  }

  @Test
  void anElectionThatWasOverBeforeAnySidecarRanIsRecordedOnce() {
    night.at(100).sidecar(0).write(true);
    night.sidecars.clear();
    night.term = 2;
    night.at(500).is("SPS").at(502).write();
    night.sidecars.clear();
    night.at(900).is("SPS").write();

    assertThat(night.marks()).containsExactly("500 mongo-1 Elected primary");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aDelayOfTheBackupsEndsInTheSamePodOrInAnother(int pod) {
    BackupReport report = BackupReport.NONE.withAt(Night.START.plusSeconds(100));
    night.backups = Optional.of(report);
    night.at(50).sees(0, "PSS").write();
    night.backups = Optional.of(report.withTrouble("the bucket is full"));
    night.at(100).sees(0, "PSS").write();
    night.backups = Optional.of(report);
    night.at(200).sees(pod, "PSS").write().at(300).sees(2, "PSS").write();

    assertThat(night.marks()).containsExactly("100  Backup is delayed", "200  Backups resumed");
  }
}
