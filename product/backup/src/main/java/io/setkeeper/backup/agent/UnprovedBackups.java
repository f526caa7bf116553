package io.setkeeper.backup.agent;

import io.setkeeper.backup.BackupFailure;
import io.setkeeper.backup.GivenUp;
import io.setkeeper.backup.Reason;
import io.setkeeper.backup.history.Backups;
import io.setkeeper.backup.history.Copy;
import io.setkeeper.backup.history.Plan;
import io.setkeeper.backup.repository.Repository;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * The check of the backups whose proofs have failed or were left out. A proof replays only the
 * oplog between the last two copies. Without this check, the next one would succeed although a
 * damaged file still blocks seconds that are offered.
 *
 * @param own the backups of one replica set
 * @param folder a folder for the fetched files, which is emptied
 */
record UnprovedBackups(Repository repository, Backups own, Path folder) {
  /** Why a second before this copy can't be restored; empty if all their files can be read. */
  Optional<String> fault(Copy upTo) throws InterruptedException {
    for (Plan plan : own.unproved(upTo)) {
      try {
        SpaceWatch.of("the proof", DataFiles.empty(folder)).during(() -> read(plan));
      } catch (BackupFailure | GivenUp e) {
        Interruption.check();
        return Optional.of(
            "%s. That affects restores from %s to %s; the newest data is identical"
                .formatted(
                    Reason.of(e),
                    Instant.ofEpochSecond(plan.copy().at().seconds()),
                    Instant.ofEpochSecond(plan.limit().second())));
      }
    }
    return Optional.empty();
  }

  private void read(Plan plan) throws InterruptedException {
    Fetched parts = new Fetched(repository, plan, folder.resolve("oplog"));
    var _ = parts.read(plan.copy().at(), _ -> {});
    // A restore takes an older copy instead of a damaged one, if one leads here.
    if (own.proofOf(plan.copy()).isEmpty()) {
      parts.fetchCopy(folder.resolve("files"));
    }
  }
}
