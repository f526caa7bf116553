package io.setkeeper.backup.agent;

import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.restore.FetchedBackup;
import io.setkeeper.backup.restore.SpaceWatch;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.backup.task.FailureReason;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.restic.Repository;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The check of the backups whose proofs have failed or were left out. A proof replays only the
 * oplog between the last two copies. Without this check, the next one would succeed although a
 * damaged file still blocks seconds that are offered.
 *
 * @param own the backups of one replica set
 * @param folder a directory for the fetched files, which is emptied
 * @param opens whether the mongod of a restore can open a copy
 */
record UnverifiedBackups(
    Repository repository, Backups own, Path folder, Predicate<BaseBackup> opens) {
  /** Why a second before this copy can't be restored; empty if all their files can be read. */
  Optional<String> fault(BaseBackup upTo) throws InterruptedException {
    List<String> damage = new ArrayList<>();
    for (RecoveryPlan plan : own.unproved(upTo)) {
      try {
        SpaceWatch.of("the restore test", DataFiles.empty(folder))
            .during(() -> damage(plan).ifPresent(damage::add));
      } catch (AbortedException noSpace) {
        return Optional.of(
            "the newest data is identical, but earlier backups are not checked: "
                + FailureReason.of(noSpace));
      }
      if (!damage.isEmpty()) {
        return Optional.of(damage.getFirst());
      }
    }
    return Optional.empty();
  }

  private Optional<String> damage(RecoveryPlan plan) throws InterruptedException {
    try {
      read(plan);
      return Optional.empty();
    } catch (BackupFailure | AbortedException e) {
      Interruption.check();
      return Optional.of(
          "%s. That affects restores from %s to %s; the newest data is identical"
              .formatted(
                  FailureReason.of(e),
                  Instant.ofEpochSecond(plan.copy().at().seconds()),
                  Instant.ofEpochSecond(plan.limit().second())));
    }
  }

  private void read(RecoveryPlan plan) throws InterruptedException {
    FetchedBackup parts = new FetchedBackup(repository, plan, folder.resolve("oplog"));
    var _ = parts.read(plan.copy().at(), _ -> {});
    // A restore takes an older copy instead of a damaged one, if one leads here.
    if (own.proofOf(plan.copy()).map(RecoveryPlan::copy).filter(opens).isEmpty()) {
      parts.fetchCopy(folder.resolve("files"));
    }
  }
}
