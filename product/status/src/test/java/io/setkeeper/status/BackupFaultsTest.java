package io.setkeeper.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.core.state.Pod;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.status.problem.StatusCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupFaultsTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_000_000);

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
                new BackupFaults(report, List.of(), NOW).warnings("setkeeper backup now"));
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

    assertThat(new BackupFaults(report, List.of(first), NOW).warnings(""))
        .singleElement()
        .matches(it -> it.is(code));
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

    assertThat(new BackupFaults(report, List.of(), NOW).warnings("setkeeper backup now"))
        .containsExactly(
            StatusCode.REPOSITORY_MAINTENANCE_FAILED.warning(
                "a snapshot is unreadable",
                "Check the repository with `restic check`. The task is retried at least once an hour."));
  }
}
