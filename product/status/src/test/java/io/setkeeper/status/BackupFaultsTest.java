package io.setkeeper.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.BaseBackupProgress;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.SecondReport;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.status.problem.StatusCode;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class BackupFaultsTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_000_000);

  @Test
  void aSetOfTwoIsWarnedOnceThatItCanTakeNoBaseBackup() {
    ObjectNode two =
        Json.parse(
            """
            {"metadata": {"name": "db"}, "spec": {"replicas": 2, "template": {"spec": {"containers": [
              {"name": "backup", "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "shop/db"}]}]}}}}
            """);
    BackupFaults untried = new BackupFaults(BackupReport.NONE, List.of(), 2, NOW);
    BackupReport tried = BackupReport.NONE.withTrouble(BackupReport.NO_SPARE_MEMBER);

    assertThat(untried.withoutSpareMember(two, primaryOf(2)).orElseThrow().remedy())
        .contains("--backup-pause-writes");
    assertThat(untried.withoutSpareMember(two, primaryOf(3))).isEmpty();
    assertThat(new BackupFaults(tried, List.of(), 2, NOW).withoutSpareMember(two, primaryOf(2)))
        .isEmpty();
  }

  private static Mongod primaryOf(int voters) {
    List<Member> members = new ArrayList<>();
    List<PeerView> peers = new ArrayList<>();
    for (int id = 0; id < voters; id++) {
      members.add(Member.voter(id, new HostPort("db-" + id + ".db", 27017)));
      MemberState state = id == 0 ? MemberState.PRIMARY : MemberState.SECONDARY;
      peers.add(PeerView.of(id, state, true, OpTime.NONE));
    }
    ReplicaSetConfig config =
        new ReplicaSetConfig("rs0", new ConfigVersion(1, 1), members, Optional.empty());
    return new Mongod.InSet(
        0, MemberState.PRIMARY, true, 1, config, true, peers, Duration.ofSeconds(2), true);
  }

  @Test
  void workingBackupsHaveNoWarning() {
    assertThat(warnings(NOW, "", "")).isEmpty();
  }

  @Test
  void eachFailureHasItsOwnWarning() {
    assertThat(warnings(NOW.minusSeconds(600), "shop.orders differs", "the disk is full"))
        .containsExactly(
            "the last restore test failed: shop.orders differs",
            "backups are failing: the disk is full",
            "oplog archiving has stopped, so recent writes can't be restored");
  }

  private static List<String> warnings(Instant archived, String fault, String trouble) {
    BackupReport report =
        new BackupReport(
            NOW,
            List.of(new Window(0, archived.getEpochSecond())),
            Optional.of(NOW),
            Optional.of(new RestoreTestResult(NOW, Duration.ZERO, fault)),
            trouble);
    BackupStatus backup =
        new BackupStatus(report, "")
            .withWarnings(
                new BackupFaults(report, List.of(), 1, NOW).warnings("setkeeper backup now"));
    return StatusJson.of(SetStatus.unknown("rs0").withBackup(Optional.of(backup)))
        .at("/backup/warnings")
        .findValuesAsString("cause");
  }

  @ParameterizedTest
  @CsvSource({"60, BACKUP_POSTPONED", "3600, BACKUP_FAILED"})
  void aSetThatIsStillStartingItsMembersIsNotCalledFailing(int age, StatusCode code) {
    BackupReport report =
        new BackupReport(
            NOW, List.of(), Optional.empty(), Optional.empty(), BackupReport.NO_SPARE_MEMBER);

    assertThat(new BackupFaults(report, firstPod(age), 3, NOW).warnings(""))
        .singleElement()
        .matches(it -> it.is(code))
        .asString()
        .doesNotContain("3 members", "pause");
  }

  @Test
  void aNewSetOfOneIsToldToRunThreeMembers() {
    BackupReport report = BackupReport.NONE.withAt(NOW).withTrouble(BackupReport.NO_SPARE_MEMBER);

    assertThat(new BackupFaults(report, firstPod(60), 1, NOW).warnings("").getFirst().remedy())
        .contains("Run 3 members", "--backup-pause-writes");
  }

  @Test
  void aBackupThatIsInProgressIsNotAskedForAgain() {
    BackupReport failed = BackupReport.NONE.withAt(NOW).withTrouble("the bucket is full");
    BackupReport running = failed.withProgress(BaseBackupProgress.NONE.withStep("Uploading"));

    assertThat(remedy(failed)).endsWith("setkeeper backup now");
    assertThat(remedy(running)).contains("in progress").doesNotContain("setkeeper backup now");
    assertThat(remedy(running.withAt(NOW.minusSeconds(3600)))).endsWith("setkeeper backup now");
  }

  private static String remedy(BackupReport report) {
    return new BackupFaults(report, List.of(), 3, NOW)
        .warnings("setkeeper backup now")
        .getFirst()
        .remedy();
  }

  private static List<Pod> firstPod(int age) {
    Pod first =
        new Pod(
                "db-0",
                0,
                "uid",
                new HostPort("db-0", 27017),
                Optional.empty(),
                true,
                Optional.empty(),
                Optional.empty())
            .withMongod(Optional.of(new MongodContainer("mongo", NOW.minusSeconds(age), false)));

    return List.of(first);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 | 99 | The second repository has them",
        "0 | 14 | The second repository has them, except from 1970-01-01T00:00:15Z to 1970-01-01T00:00:20Z",
        "50 | 99 | The second repository has none of them"
      })
  void aLossNamesItsTimesTheSecondRepositoryAndTheCommand(long from, long to, String second) {
    BackupReport sent =
        BackupReport.NONE
            .withAt(NOW)
            .withLoss(
                Optional.of(
                    new BackupLoss(NOW, List.of("snapshots"), List.of(new Window(10, 20)), true)))
            .withSecond(
                Optional.of(new SecondReport("second", List.of(new Window(from, to)), 0, "")));
    BackupReport report = BackupReport.parse(sent.json()).orElseThrow();

    var warning =
        new BackupFaults(report, List.of(), 1, NOW)
            .warnings("setkeeper backup now cluster/shop")
            .getFirst();

    assertThat(warning.cause())
        .contains("from 1970-01-01T00:00:10Z to 1970-01-01T00:00:20Z")
        .endsWith(second);
    assertThat(warning.remedy()).endsWith(": setkeeper backup acknowledge cluster/shop");
  }

  @Test
  void backupsThatWereNotSeenRecentlyAreNotCalledRestorable() {
    BackupReport report =
        BackupReport.NONE.withAt(NOW).withWindows(List.of(new Window(0, NOW.getEpochSecond())));
    ReportText text = new ReportText(NOW, ZoneOffset.UTC);
    BackupReport unseen = report.withSeen(Optional.of(NOW.minusSeconds(301)));

    assertThat(text.of("rs0", report.withSeen(Optional.of(NOW)))).startsWith("rs0 can be restored");
    assertThat(text.of("rs0", unseen)).startsWith("It is unknown whether rs0 can be restored.");
    assertThat(new BackupFaults(unseen, List.of(), 1, NOW).warnings(""))
        .singleElement()
        .matches(it -> it.is(StatusCode.BACKUP_UNCONFIRMED));
  }

  @Test
  void aPostponedBackupIsNotCalledFailing() {
    assertThat(warnings(NOW, "", BackupReport.POSTPONED + "the member is behind"))
        .containsExactly("the backup was postponed, because the member is behind");
  }

  @Test
  void failedMaintenanceIsAWarningThatAsksForNoNewBackup() {
    BackupReport report =
        BackupReport.parse(
                "{at: 1, windows: [], trouble: '', maintenanceFaults: ['a snapshot is unreadable']}")
            .orElseThrow();

    assertThat(new BackupFaults(report, List.of(), 1, NOW).warnings("setkeeper backup now"))
        .containsExactly(
            StatusCode.REPOSITORY_MAINTENANCE_FAILED.warning(
                "a snapshot is unreadable",
                "Check the repository with `restic check`. The task is retried at least once an hour."));
  }

  @Test
  void aWorkDirectoryThatIsGettingSmallAndASingleMemberHaveTheirRemedies() {
    String json =
        BackupReport.NONE
            .withAt(NOW)
            .withTrouble(BackupReport.NO_SPARE_MEMBER)
            .withProgress(BaseBackupProgress.NONE.withNeededWorkGi(90))
            .json();

    assertThat(
            new BackupFaults(BackupReport.parse(json).orElseThrow(), List.of(), 1, NOW)
                .warnings("")
                .toString())
        .contains("--backup-pause-writes", "--backup-work-volume 90Gi");
  }
}
