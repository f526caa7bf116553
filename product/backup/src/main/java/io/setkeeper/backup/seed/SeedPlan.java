package io.setkeeper.backup.seed;

import io.setkeeper.backup.mongod.InitialSyncNeeded;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.SizeText;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.history.RestoreRates;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.util.Optional;

/**
 * The backup from which a member is seeded. Pure.
 *
 * @param isTested whether a restore test has passed with the base backup
 * @param estimate the time that seeding takes
 */
record SeedPlan(RecoveryPlan recovery, boolean isTested, Duration estimate) {
  /** The bytes of files that an initial sync writes each second on two busy cores (measured). */
  private static final long INITIAL_SYNC_RATE = 8L << 20;

  /** The starts of restic and mongod. */
  private static final Duration STARTS = Duration.ofSeconds(15);

  /** The share of the volume that the files may fill. An initial sync writes smaller ones. */
  private static final double FULLEST = 0.9;

  /**
   * Chooses the newest base backup, with all of the archive.
   *
   * @param set the {@code replicaSetId} of the running set
   * @param features its featureCompatibilityVersion
   * @param bytes the size of its files
   * @param oplog the time that its oplog covers. A longer initial sync is no alternative.
   * @throws InitialSyncNeeded if that backup is unsuitable
   */
  static SeedPlan of(
      Backups all, String set, Optional<MongoVersion> features, long bytes, Duration oplog) {
    Backups own = all.only(set);
    BaseBackup base =
        own.newest(set)
            .orElseThrow(() -> new InitialSyncNeeded("this replica set has no base backup yet"));
    if (!base.features().equals(features)) {
      throw new InitialSyncNeeded("the newest base backup has another featureCompatibilityVersion");
    }
    if (!own.restoreTests().isEmpty() && !own.restoreTests().getLast().foundSound()) {
      throw new InitialSyncNeeded("the last restore test has failed");
    }
    boolean isTested = own.hasPassed(base);
    RecoveryPlan plan = toEnd(own, base);
    Duration work =
        all.rates()
            .data(plan)
            .dividedBy(isTested ? RestoreRates.DOWNLOADS : 1)
            .plus(all.rates().replay(plan));
    Duration initialSync = Duration.ofSeconds(bytes / INITIAL_SYNC_RATE).plusMinutes(1);
    if (work.compareTo(initialSync) > 0 && oplog.compareTo(initialSync) >= 0) {
      throw new InitialSyncNeeded(
          "the backup would be slower: about %s instead of %s"
              .formatted(DurationText.rounded(work), DurationText.rounded(initialSync)));
    }
    return new SeedPlan(plan, isTested, work.plus(STARTS));
  }

  /**
   * Checks that the backup leaves room on a volume with this many free bytes.
   *
   * @throws InitialSyncNeeded if not
   */
  static void checkSpace(long needed, long free) {
    if (needed > free * FULLEST) {
      throw new InitialSyncNeeded(
          "the backup and its oplog would fill the volume: %s of %s"
              .formatted(SizeText.of(needed), SizeText.of(free)));
    }
  }

  BaseBackup base() {
    return recovery.copy();
  }

  /** What the archive has beyond the last entry of the files. */
  RecoveryPlan after(OpTime last, Backups now) {
    return toEnd(now, new BaseBackup(base().id(), base().set(), last));
  }

  private static RecoveryPlan toEnd(Backups backups, BaseBackup base) {
    return backups.plan(base, Limit.at(backups.reach(base))).orElseThrow();
  }
}
