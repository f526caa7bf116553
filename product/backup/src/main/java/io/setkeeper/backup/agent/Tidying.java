package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import io.setkeeper.backup.BackupFailure;
import io.setkeeper.backup.history.Copy;
import io.setkeeper.backup.repository.Repository;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.OpTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deletion of what a {@link Retention} does not keep. No backup fails with it: the next attempt
 * follows in an hour.
 */
final class Tidying {
  private static final Logger LOG = LoggerFactory.getLogger(Tidying.class);
  private static final Duration EVERY = Duration.ofHours(1);

  private final Retention kept;
  private final ZoneId zone;
  private final Repository repository;
  private final Catalogue catalogue;
  private final BooleanSupplier isUnfinished;
  private final BooleanSupplier isSharded;
  private Instant tidied = Instant.EPOCH;

  /**
   * A tidying that is due.
   *
   * @param zone decides where a day ends
   * @param isUnfinished whether the last copy or its proof was not completed
   * @param isSharded whether the set belongs to a sharded cluster
   */
  Tidying(
      Retention kept,
      ZoneId zone,
      Repository repository,
      Catalogue catalogue,
      BooleanSupplier isUnfinished,
      BooleanSupplier isSharded) {
    this.kept = kept;
    this.zone = zone;
    this.repository = repository;
    this.catalogue = catalogue;
    this.isUnfinished = isUnfinished;
    this.isSharded = isSharded;
  }

  /** Deletes old backups once an hour. It frees their space only if there is no copy. */
  void ifDue(String set, Instant now) throws InterruptedException {
    if (tidied.plus(EVERY).isBefore(now)) {
      tidied = now;
      tidy(set, now, catalogue.backups().newest(set).isEmpty());
    }
  }

  /** Deletes old backups, and frees their space. */
  void afterCopy(String set, Instant now) throws InterruptedException {
    tidy(set, now, true);
  }

  private void tidy(String set, Instant now, boolean prune) throws InterruptedException {
    try {
      boolean sharded = isSharded.getAsBoolean();
      if (!catalogue.backups().dispensable(set, now, kept, zone, sharded).isEmpty()) {
        dropMissingCopies(set);
      }
      List<String> ids = catalogue.backups().dispensable(set, now, kept, zone, sharded);
      try {
        repository.delete(ids, prune);
      } catch (BackupFailure e) {
        // restic forgets them before it frees their space.
        dropMissingCopies(set);
        throw e;
      }
      catalogue.remove(ids);
      if (!catalogue.backups().earlier(set).isEmpty()) {
        catalogue.updateEarlier(repository.list());
      }
      if (isUnfinished.getAsBoolean()) {
        // The repository may have had no room for the last copy.
        repository.prune();
      }
    } catch (BackupFailure | MongoException e) {
      LOG.warn("Old backups can't be deleted: {}", e.getMessage());
    }
  }

  /** A copy that is gone must neither be offered, nor make the one before it dispensable. */
  private void dropMissingCopies(String set) throws InterruptedException {
    List<OpTime> there = repository.list().only(set).copies().stream().map(Copy::at).toList();
    catalogue.remove(
        catalogue.backups().only(set).copies().stream()
            .filter(copy -> !there.contains(copy.at()))
            .map(Copy::id)
            .toList());
  }
}
