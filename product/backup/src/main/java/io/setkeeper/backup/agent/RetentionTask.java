package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import io.setkeeper.backup.agent.BackupCatalog.Maintenance;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.Backups;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deletion of what a {@link Retention} does not keep. No backup fails with it: the next attempt
 * follows in an hour.
 *
 * <p>A listing can be incomplete. The oplog of an unlisted base backup would look unused, and so
 * would the base backup of an unlisted oplog segment. So nothing is deleted if restic reports a
 * skipped snapshot, and a snapshot is deleted only if both the catalog and a new listing show that
 * it has expired. The listing then replaces the catalog, so a snapshot that reappears is kept
 * again.
 */
final class RetentionTask {
  private static final Logger LOG = LoggerFactory.getLogger(RetentionTask.class);
  private static final Duration EVERY = Duration.ofHours(1);

  /**
   * The pause between two rounds of a prune, in which every set of the repository archives its
   * oplog.
   */
  private static final Duration BETWEEN_ROUNDS = Duration.ofMinutes(1);

  /** The source of the retention that applies, which can be longer than the setting. */
  interface Rule {
    Retention load(String set, Backups backups) throws InterruptedException;
  }

  private final Retention wanted;
  private final Rule rule;
  private final ZoneId zone;
  private final BackupStore store;
  private final BackupCatalog catalog;
  private final BooleanSupplier isUnfinished;
  private final BooleanSupplier isSharded;
  private final BiConsumer<Backups, Backups> refresh;
  private final InstantSource clock;
  private Instant tidied = Instant.EPOCH;

  /** Whether snapshots were deleted since the last complete prune. */
  private boolean hasUnusedData;

  private boolean hasFailed;

  /** The time of the next round of an unfinished prune. */
  private Instant nextRound = Instant.MAX;

  /**
   * A task that is due.
   *
   * @param wanted the setting
   * @param rule is asked before each deletion
   * @param zone decides where a day ends
   * @param isUnfinished whether the last base backup or its restore test was not completed
   * @param isSharded whether the set belongs to a sharded cluster
   * @param refresh does a {@link BackupCatalog#refresh}, or fails if nothing may be deleted
   */
  RetentionTask(
      Retention wanted,
      Rule rule,
      ZoneId zone,
      BackupStore store,
      BackupCatalog catalog,
      BooleanSupplier isUnfinished,
      BooleanSupplier isSharded,
      BiConsumer<Backups, Backups> refresh,
      InstantSource clock) {
    this.wanted = wanted;
    this.rule = rule;
    this.zone = zone;
    this.store = store;
    this.catalog = catalog;
    this.isUnfinished = isUnfinished;
    this.isSharded = isSharded;
    this.refresh = refresh;
    this.clock = clock;
  }

  /**
   * Deletes old backups once an hour, and continues a prune. It starts one only if there is no base
   * backup.
   */
  void ifDue(String set, Instant now) throws InterruptedException {
    if (tidied.plus(EVERY).isBefore(now)) {
      tidied = now;
      tidy(set, now, catalog.backups().newest(set).isEmpty());
    } else if (nextRound.isBefore(now)) {
      maintain(Maintenance.PRUNE, this::prune);
    }
  }

  /** Deletes old backups, and frees their space. */
  void afterCopy(String set, Instant now) throws InterruptedException {
    tidy(set, now, true);
  }

  private void tidy(String set, Instant now, boolean prune) throws InterruptedException {
    hasFailed = !maintain(Maintenance.RETENTION, () -> deleteExpired(set, now));
    // After an unfinished base backup, the repository may be full of its data.
    if (!hasFailed && ((prune && hasUnusedData) || isUnfinished.getAsBoolean())) {
      maintain(Maintenance.PRUNE, this::prune);
    }
  }

  private void prune() throws InterruptedException {
    nextRound = clock.instant().plus(EVERY); // if this round fails
    List<String> lost = store.lost();
    if (!lost.isEmpty()) {
      // Another set of the repository may have given them up a moment ago.
      refresh();
    }
    if (catalog.loss().isPresent()) {
      return;
    }
    store.delete(lost);
    hasUnusedData = store.prune();
    nextRound = hasUnusedData ? clock.instant().plus(BETWEEN_ROUNDS) : Instant.MAX;
  }

  /** Returns whether the work has succeeded. */
  private boolean maintain(Maintenance task, TaskThreads.Work work) throws InterruptedException {
    try {
      work.run();
      catalog.succeeded(task);
      return true;
    } catch (MongoException | BackupFailure e) {
      LOG.warn("Old backups can't be deleted: {}", e.getMessage());
      catalog.failed(task, FailureReason.of(e));
      return false;
    }
  }

  private void deleteExpired(String set, Instant now) throws InterruptedException {
    boolean sharded = isSharded.getAsBoolean();
    Backups known = catalog.backups();
    Set<String> expired = Set.copyOf(known.dispensable(set, now, wanted, zone, sharded));
    if (expired.isEmpty() && known.earlier(set).isEmpty() && !isUnfinished.getAsBoolean()) {
      return;
    }
    if (hasFailed) {
      // Undeletable locks would look like those of another process.
      store.checkDeletable();
    }
    refresh();
    Retention kept = rule.load(set, catalog.backups());
    Set<String> spared = catalog.loss().isPresent() ? spared(set) : Set.of();
    List<String> ids =
        catalog.backups().dispensable(set, now, kept, zone, sharded).stream()
            .filter(expired::contains)
            .filter(id -> !spared.contains(id))
            .toList();
    hasUnusedData |= !ids.isEmpty();
    try {
      store.delete(ids);
    } catch (BackupFailure e) {
      // restic may have deleted some of them.
      refresh();
      throw e;
    }
    catalog.remove(ids);
  }

  /** After a loss, the rest may be needed for a recovery. Only replaced saves of a segment go. */
  private Set<String> spared(String set) {
    Backups all = catalog.backups();
    return Set.copyOf(new Backups(all.copies(), all.segments(set)).ids());
  }

  private void refresh() throws InterruptedException {
    Backups before = catalog.backups();
    refresh.accept(before, store.listStrictly());
  }
}
