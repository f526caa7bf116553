package io.setkeeper.repository.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.BackupSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryEstimateTest {
  private static final BaseBackup BASE =
      new BaseBackup("base", "rs", at(100), Optional.empty(), 60_000);

  private static OpTime at(long second) {
    return new OpTime(1, second, 1);
  }

  /**
   * The base backup takes 60 s. Its segment has a burst of 300 s before it, and one of 100 s after
   * it.
   */
  private static Backups backups() {
    ReplayWork work = ReplayWork.of(new TreeMap<>(Map.of(99L, 3000L, 101L, 1000L)));
    return Backups.NONE
        .plus(BASE)
        .plus(new OplogSegment("oplog", "rs", at(0), at(3600), 3599, work))
        .plus(
            new Verification(
                "test",
                "rs",
                new RestoreTestResult(Instant.EPOCH, Duration.ZERO, ""),
                new RestoreRates(1000, 10)));
  }

  @ParameterizedTest
  @CsvSource({"1, 220, 120", "3, 540, 240"})
  void onlyWritesAfterTheBaseBackupCountAndMembersShareTheirNode(
      int perNode, long seconds, long withoutOplog) {
    assertThat(RecoveryEstimate.ofSet(backups(), "rs", perNode, new RecoveryTarget.Automatic()))
        .contains(
            new RecoveryTime(
                Duration.ofSeconds(seconds),
                Duration.ofSeconds(withoutOplog),
                Optional.of(Duration.ofHours(1)),
                true));
  }

  @ParameterizedTest
  @CsvSource({"100, 75", "101, 175"})
  void aRestoreCountsOnlyWritesUpToItsTarget(long target, long seconds) {
    assertThat(RecoveryEstimate.ofVolume(backups(), backups().plans(target).getFirst()))
        .contains(Duration.ofSeconds(seconds));
  }

  @Test
  void aQuietDayKeepsTheMeasuredRate() {
    RestoreRates busy = RestoreRates.UNMEASURED.withReplay(1_000_000, Duration.ofSeconds(145));

    assertThat(busy.withReplay(10, Duration.ofSeconds(5)).withData(10, Duration.ofSeconds(5)))
        .isEqualTo(new RestoreRates(0, 10_000));
  }

  @ParameterizedTest
  @CsvSource({
    "auto, 20, 29, 60, false",
    "auto, 20, 30, 60, true",
    "auto, 20, 300, 59, false",
    "auto, 200, 149, 60, false",
    "auto, 200, 150, 60, true",
    "10m, 90, 9, 60, false",
    "10m, 90, 10, 60, true",
    "1h30m, 10, 60, 60, true",
    "none, 20, 300, 600, false"
  })
  void aBaseBackupIsDueBeforeTheTargetIsMissedIfItHelpsAndAtMostHourly(
      String setting, long base, long replay, long age, boolean isDue) {
    RecoveryTarget target =
        new BackupSettings(Map.of(BackupSettings.RECOVERY_TIME, setting)).recoveryTarget();
    Duration without = Duration.ofMinutes(base);
    RecoveryTime time =
        new RecoveryTime(without.plusMinutes(replay), without, target.given(without), true);

    assertThat(
            DueBackup.forRecoveryTime(time, BASE, Instant.ofEpochSecond(100 + 60 * age))
                .isPresent())
        .isEqualTo(isDue);
  }

  @Test
  void aTargetWithoutAUnitIsRefused() {
    assertThatThrownBy(
            () -> new BackupSettings(Map.of(BackupSettings.RECOVERY_TIME, "30")).recoveryTarget())
        .hasMessageContaining("RECOVERY_TIME=30 is invalid");
  }
}
