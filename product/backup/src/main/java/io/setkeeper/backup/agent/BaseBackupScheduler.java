package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.mongodb.backup.BaseBackupProgress;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.DueBackup;
import io.setkeeper.repository.history.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The decision when a base backup is taken, and when old backups are deleted. */
final class BaseBackupScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(BaseBackupScheduler.class);
  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final String UNFINISHED =
      "the last base backup or its restore test did not finish";

  private final BaseBackupSource source;
  private final Duty role;
  private final Supplier<Optional<String>> archived;
  private final BackupCatalog catalog;
  private final Schedule schedule;
  private final Retries retries;
  private final RetentionTask retention;
  private final InstantSource clock;
  private String reported = "";
  private long knownLosses;
  private Instant pausedUntil;

  /** When this process last had nothing to archive. */
  private Instant idleAt;

  /**
   * The last order that was tried. A later one ends the pause after a failure. A request from
   * before this process began does not, because its base backup may have ended the former process.
   */
  private Instant tried;

  /**
   * @param archived the set whose oplog this process archives now
   */
  BaseBackupScheduler(
      BaseBackupSource source,
      Duty role,
      Supplier<Optional<String>> archived,
      BackupCatalog catalog,
      Schedule schedule,
      Retries retries,
      RetentionTask retention,
      InstantSource clock) {
    this.source = source;
    this.role = role;
    this.archived = archived;
    this.catalog = catalog;
    this.schedule = schedule;
    this.retries = retries;
    this.retention = retention;
    this.clock = clock;
    this.idleAt = clock.instant();
    this.tried = clock.instant();
    this.pausedUntil = endOfFirstPause();
  }

  private Instant endOfFirstPause() {
    return retries.isUnfinished() ? clock.instant().plus(retries.pause()) : Instant.MIN;
  }

  /** Runs until it is interrupted. After an unexpected error, it is called again. */
  void run(TaskThreads threads) throws InterruptedException {
    pausedUntil = endOfFirstPause();
    while (true) {
      threads.sleep(PAUSE);
      step();
    }
  }

  /** Takes a base backup if one is due, and that is this process's duty. */
  private void step() throws InterruptedException {
    // A base backup that is older than the archive could not be brought to a later time.
    Optional<String> set = archived.get().filter(it -> role.duty().equals(Optional.of(it)));
    if (set.isEmpty()) {
      idleAt = clock.instant();
      return;
    }
    source.report(clock.instant());
    if (knownLosses != catalog.losses()) {
      // The loss may have caused the last failure, and may call for a base backup.
      knownLosses = catalog.losses();
      pausedUntil = Instant.MIN;
    }
    Optional<Instant> order = dueOrder(set.get());
    if (clock.instant().isBefore(pausedUntil) && order.filter(tried::isBefore).isEmpty()) {
      if (reported.isEmpty()) {
        report(UNFINISHED);
      }
      return;
    }
    tried = order.filter(tried::isBefore).orElse(tried);
    pausedUntil = Instant.MIN;
    try {
      copyIfDue(set.get(), order);
    } catch (MongoException | BackupFailure e) {
      Interruption.check();
      report(FailureReason.of(e));
      catalog.hasProgress(it ->
          it.withStep("")
              .withFailure(order.map(at -> new BaseBackupProgress.Failure(at, reported))));
      pausedUntil = clock.instant().plus(retries.afterFailure());
    }
  }

  /**
   * The order that no base backup has fulfilled, once this member has the writes that it asks for.
   */
  private Optional<Instant> dueOrder(String set) {
    Optional<Instant> open =
        source.request().filter(at -> DueBackup.isOpen(catalog.backups(), set, at));
    Optional<Instant> due = open.filter(at -> role.applied().seconds() >= at.getEpochSecond());
    catalog.hasStep(
        due.equals(open)
            ? ""
            : "Waiting for the member to replicate the writes before " + open.get());
    return due;
  }

  private void report(String trouble) {
    if (!trouble.equals(reported)) {
      reported = trouble;
      LOG.warn("The base backup did not complete: {}", trouble);
    }
    catalog.hasTrouble(trouble);
  }

  private void copyIfDue(String set, Optional<Instant> order) throws InterruptedException {
    Instant now = clock.instant();
    // The process before this one may still be storing its checkpoint.
    if (now.isAfter(idleAt.plus(LossWatch.OVERLAP.multipliedBy(2))) && !catalog.isBeingTested()) {
      retention.ifDue(set, now);
    }
    Backups backups = catalog.backups();
    Optional<String> why =
        order
            .map(_ -> "it was requested")
            .or(() -> DueBackup.why(backups, set, schedule, now))
            .or(() ->
                DueBackup.forRestoreTest(backups, set, now)
                    .filter(_ -> !catalog.isRestoreTestDisabled()))
            .or(() -> Optional.of(UNFINISHED).filter(_ -> retries.isUnfinished()))
            .or(() -> source.features().flatMap(it -> DueBackup.afterUpgrade(backups, set, it)))
            .or(() -> backups.newest(set).flatMap(it -> forRecoveryTime(it, now)));
    if (why.isEmpty()) {
      why = source.oplogGrowth(backups, set, now);
    }
    if (why.isPresent()) {
      source.copy(set, why.get());
      retries.succeeded();
      reported = "";
      catalog.hasStep("Deleting old backups");
      retention.afterCopy(set, now);
      catalog.hasProgress(it -> it.withStep("").withFailure(Optional.empty()));
      order.ifPresent(_ -> catalog.fulfilledRequest());
    }
  }

  private Optional<String> forRecoveryTime(BaseBackup newest, Instant now) {
    return catalog.recovery().flatMap(it -> DueBackup.forRecoveryTime(it, newest, now));
  }
}
