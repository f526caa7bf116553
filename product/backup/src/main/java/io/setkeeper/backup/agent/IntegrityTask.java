package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.mongod.StorageOptions;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.Schedule;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The schedule of a repository's integrity check: every night, and after a requested base backup.
 * It has its own thread, so that it delays no backup.
 */
final class IntegrityTask {
  private static final Logger LOG = LoggerFactory.getLogger(IntegrityTask.class);
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final Duration FIRST_RETRY = Duration.ofMinutes(1);
  private static final Duration LATER_RETRY = Duration.ofHours(1);

  /** The time after 03:00 that is left to the nightly base backups and their deletions. */
  private static final Duration DELAY = Duration.ofHours(2);

  /**
   * The longest wait for a base backup, with which the check would share the container's memory.
   */
  private static final Duration BACKUP_WAIT = Duration.ofHours(6);

  private final Repository repository;
  private final BackupCatalog catalog;
  private final BackupCatalog.Maintenance task;
  private final Consumer<Integrity> out;
  private final Schedule nights = new Schedule(Duration.ofDays(1), ZoneId.systemDefault());
  private Optional<Integrity> state = Optional.empty();
  private Instant finished = Instant.MIN;
  private Instant pausedUntil = Instant.MIN;
  private long requests;
  private boolean isRequested;
  private boolean isSaved = true;

  /**
   * @param task the name under which the catalog reports a check without a result
   * @param out receives each new state
   */
  IntegrityTask(
      Repository repository,
      BackupCatalog catalog,
      BackupCatalog.Maintenance task,
      Consumer<Integrity> out) {
    this.repository = repository;
    this.catalog = catalog;
    this.task = task;
    this.out = out;
  }

  /** Checks whenever that is this process's duty, until it is interrupted. */
  void run(BooleanSupplier isDuty, MongoClient mongod) throws InterruptedException {
    while (true) {
      Thread.sleep(PAUSE);
      if (!isDuty.getAsBoolean()) {
        state = Optional.empty();
      } else if (state.isPresent() || isResponsible(mongod)) {
        ifDue(Instant.now());
      } else {
        Thread.sleep(Duration.ofMinutes(1));
      }
    }
  }

  /** The sets of a sharded cluster share a repository, which only the config servers check. */
  static boolean isResponsible(MongoClient mongod) {
    try {
      return !StorageOptions.role(mongod).equals(Optional.of("shardsvr"));
    } catch (MongoException reportedByTheArchiver) {
      return false;
    }
  }

  void ifDue(Instant now) throws InterruptedException {
    long fulfilled = catalog.fulfilledRequests();
    if (fulfilled > requests) {
      requests = fulfilled;
      isRequested = true;
      pausedUntil = Instant.MIN;
    }
    if (now.isBefore(pausedUntil)) {
      return;
    }
    try {
      if (state.isEmpty()) {
        show(repository.integrity().load());
      }
      if (isRequested || isDue(state.orElseThrow(), now)) {
        check(state.orElseThrow(), now);
      }
      if (!isSaved) {
        repository.integrity().save(state.orElseThrow());
        isSaved = true;
      }
      catalog.succeeded(task);
      pausedUntil = Instant.MIN;
    } catch (BackupFailure e) {
      Interruption.check();
      LOG.warn("The integrity check did not finish: {}", e.getMessage());
      catalog.failed(task, FailureReason.of(e));
      pausedUntil = Instant.now().plus(pausedUntil.equals(Instant.MIN) ? FIRST_RETRY : LATER_RETRY);
    }
  }

  private boolean isDue(Integrity known, Instant now) {
    Instant night = nights.latest(now.minus(DELAY)).plus(DELAY);
    Optional<Instant> firstBackup =
        catalog.backups().copies().stream()
            .findFirst()
            .map(it -> Instant.ofEpochSecond(it.at().seconds()));
    return finished.isBefore(night)
        && known.checked().or(() -> firstBackup).filter(night::isAfter).isPresent();
  }

  private void check(Integrity before, Instant now) throws InterruptedException {
    var _ = Poll.of(PAUSE, BACKUP_WAIT).until(catalog::isIdle);
    Integrity after = repository.integrity().run(before, now);
    finished = now;
    isRequested = false;
    after
        .damage()
        .ifPresentOrElse(
            it -> LOG.error("Integrity check FAILED: {}", it.text()),
            () ->
                LOG.info(
                    "Integrity check passed: {}% of the repository was read in the last 30 days",
                    after.percent(now)));
    show(after);
    isSaved = false;
  }

  private void show(Integrity next) {
    state = Optional.of(next);
    out.accept(next);
  }
}
