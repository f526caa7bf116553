package io.setkeeper.backup.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.ReplayWork;
import io.setkeeper.repository.history.RestoreRates;
import io.setkeeper.repository.history.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SeedPlanTest {
  private static final long SIZE = 10L << 30;
  private static final Duration OPLOG = Duration.ofDays(1);
  private static final Optional<MongoVersion> FEATURES = MongoVersion.parse("8.0");
  private static final BaseBackup BASE = new BaseBackup("base", "rs", at(100), FEATURES, SIZE);
  private static final Backups BACKUPS =
      Backups.NONE.plus(BASE).plus(new OplogSegment("oplog", "rs", at(90), at(200)));

  @Test
  void theBackupsOfAnEarlierSetOrFromBeforeAnInPlaceRestoreAreNotUsed() {
    assertThatThrownBy(() -> SeedPlan.of(BACKUPS, "new", FEATURES, SIZE, OPLOG))
        .hasMessageContaining("no base backup");
    assertThat(plan(BACKUPS.plus(new BaseBackup("newer", "other", at(150)))).base())
        .isEqualTo(BASE);
  }

  @Test
  void aBackupFromBeforeAnUpgradeIsNotUsed() {
    assertThatThrownBy(() -> SeedPlan.of(BACKUPS, "rs", MongoVersion.parse("8.3"), SIZE, OPLOG))
        .hasMessageContaining("featureCompatibilityVersion");
  }

  @Test
  void onlyARestoreTestThatHasValidatedTheBaseBackupSavesItsValidation() {
    assertThat(plan(BACKUPS).isTested()).isFalse();
    assertThat(plan(tested(50, "")).isTested()).isFalse();
    assertThat(plan(tested(100, "")).isTested()).isTrue();
  }

  @Test
  void aFailedRestoreTestMeansAnInitialSync() {
    assertThatThrownBy(() -> plan(tested(100, "shop.orders differ")))
        .hasMessageContaining("restore test has failed");
  }

  @Test
  void aReplayThatTakesLongerThanAnInitialSyncIsAvoidedUnlessTheOplogIsTooShort() {
    Backups busy =
        BACKUPS.plus(
            new OplogSegment(
                "busy", "rs", at(200), at(300), 299, new ReplayWork(100_000_000, List.of(250L))));

    assertThatThrownBy(() -> plan(busy)).hasMessageContaining("would be slower");
    assertThat(SeedPlan.of(busy, "rs", FEATURES, SIZE, Duration.ofMinutes(5)).base())
        .isEqualTo(BASE);
  }

  @Test
  void aBackupMustLeaveATenthOfTheVolumeFree() {
    assertThatNoException().isThrownBy(() -> SeedPlan.checkSpace(89L << 30, 100L << 30));
    assertThatThrownBy(() -> SeedPlan.checkSpace(91L << 30, 100L << 30))
        .hasMessageContainingAll("would fill the volume", "91", "100");
  }

  private static Backups tested(long base, String fault) {
    return BACKUPS.plus(
        new Verification(
            "test",
            "rs",
            new RestoreTestResult(Instant.ofEpochSecond(120), Duration.ofSeconds(10), fault),
            RestoreRates.UNMEASURED,
            base));
  }

  private static SeedPlan plan(Backups backups) {
    return SeedPlan.of(backups, "rs", FEATURES, SIZE, OPLOG);
  }

  private static OpTime at(long second) {
    return new OpTime(1, second, 1);
  }
}
