package io.setkeeper.repository.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The repository of a site that kept writing after its standby was promoted at second 120. */
class DivergedHistoryTest {
  private static final String SET = "set";
  private static final long PROMOTED = 1_000_001;

  private final Backups before =
      new Backups(
          List.of(new BaseBackup("old base", SET, old(100))),
          List.of(new OplogSegment("old oplog", SET, old(90), old(150))));
  private final Backups rejoined =
      before.plus(new OplogSegment("new oplog", SET, promoted(150), promoted(200)));

  private static OpTime old(long second) {
    return new OpTime(3, second, 5);
  }

  private static OpTime promoted(long second) {
    return new OpTime(PROMOTED, second, 1);
  }

  private static Optional<String> due(Backups backups) {
    return DueBackup.why(
        backups, SET, new Schedule(Duration.ofDays(1), ZoneOffset.UTC), Instant.ofEpochSecond(200));
  }

  @Test
  void theNewOplogContinuesNoOldBaseBackupSoAnotherIsDue() {
    assertThat(rejoined.plans(180)).isEmpty();
    assertThat(due(rejoined)).get().asString().contains("gap");
  }

  @Test
  void eachHistoryIsRestoredFromItsOwnBackupsAndTheyAreNotCompared() {
    BaseBackup base = new BaseBackup("new base", SET, promoted(170));
    Backups both = rejoined.plus(base);

    assertThat(both.plans(140)).isNotEmpty().isEqualTo(before.plans(140));
    assertThat(both.plans(180)).map(RecoveryPlan::copy).containsExactly(base);
    assertThat(both.restoreTestOf(base)).isEmpty();
  }

  @Test
  void afterAPromotionTheArchiveResumesNoEarlierThanTheLastBaseBackup() {
    Backups ahead = before.plus(new BaseBackup("diverged", SET, old(160)));

    assertThat(ahead.resumePoint(SET, PROMOTED)).contains(old(160));
    assertThat(ahead.resumePoint(SET, 4)).contains(old(150));
    assertThat(before.resumePoint(SET, PROMOTED)).contains(old(150));
  }

  @Test
  void thePromotedSiteRestoresAcrossItsPromotion() {
    Backups own =
        new Backups(
            before.copies(), List.of(new OplogSegment("oplog", SET, old(90), promoted(200))));

    assertThat(own.plans(180)).hasSize(1);
    assertThat(due(own)).isEmpty();
  }
}
