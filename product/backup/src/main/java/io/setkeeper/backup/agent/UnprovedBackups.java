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
 * @param folder a folder for the fetched files, which is emptied
 * @param opens whether the mongod of a restore can open a copy
 */
record UnprovedBackups(Repository repository, Backups own, Path folder, Predicate<Copy> opens) {
  /** Why a second before this copy can't be restored; empty if all their files can be read. */
  Optional<String> fault(Copy upTo) throws InterruptedException {
    List<String> damage = new ArrayList<>();
    for (Plan plan : own.unproved(upTo)) {
      try {
        SpaceWatch.of("the restore test", DataFiles.empty(folder))
            .during(() -> damage(plan).ifPresent(damage::add));
      } catch (GivenUp noSpace) {
        return Optional.of(
            "the newest data is identical, but earlier backups are not checked: "
                + Reason.of(noSpace));
      }
      if (!damage.isEmpty()) {
        return Optional.of(damage.getFirst());
      }
    }
    return Optional.empty();
  }

  private Optional<String> damage(Plan plan) throws InterruptedException {
    try {
      read(plan);
      return Optional.empty();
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

  private void read(Plan plan) throws InterruptedException {
    Fetched parts = new Fetched(repository, plan, folder.resolve("oplog"));
    var _ = parts.read(plan.copy().at(), _ -> {});
    // A restore takes an older copy instead of a damaged one, if one leads here.
    if (own.proofOf(plan.copy()).map(Plan::copy).filter(opens).isEmpty()) {
      parts.fetchCopy(folder.resolve("files"));
    }
  }
}
