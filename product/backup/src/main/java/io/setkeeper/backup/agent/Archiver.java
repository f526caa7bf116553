package io.setkeeper.backup.agent;

import io.setkeeper.backup.agent.ArchiveTrouble.Step;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.restic.Listener;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The archiver of the oplog, which follows this process's duty. While the repository is
 * unavailable, the entries stay in files here, as long as the disk has room. After that, only the
 * mongod has them. The files outlast a restart of the mongod, and the end of the duty.
 */
final class Archiver {
  private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);
  private static final Duration PAUSE = Duration.ofMillis(500);

  /**
   * The time for which a process must have the duty before it creates the repository. While a set
   * gains members, the duty moves. Each process reads the set every 5 seconds, so for that long two
   * can think that they have it. If both ran {@code restic init}, the repository would have two
   * keys, of which one does not open it.
   */
  private static final Duration BEFORE_CREATION = Duration.ofSeconds(10);

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

  private final OplogFeed.Opener feeds;
  private final Duty role;
  private final BackupStore store;
  private final BackupCatalog catalog;
  private final Duration interval;
  private final InstantSource clock;
  private final ArchiveTrouble trouble;
  private volatile Optional<SetArchive> archive = Optional.empty();

  /** The set for which the catalog has read the repository since the duty began. */
  private volatile Optional<String> listed = Optional.empty();

  /** The entry up to which somebody waits for the archive, until a save was tried for it. */
  private final AtomicReference<OpTime> wanted = new AtomicReference<>(OpTime.NONE);

  /** Whether the report says why no process can make backups. */
  private boolean explained;

  /** When a repository that can't be listed is created, if the duty lasts until then. */
  private Optional<Instant> creation = Optional.empty();

  /**
   * An archiver that has not begun.
   *
   * @param interval the time between two saves
   */
  Archiver(
      OplogFeed.Opener feeds,
      Duty role,
      BackupStore store,
      BackupCatalog catalog,
      Duration interval,
      InstantSource clock) {
    this.feeds = feeds;
    this.role = role;
    this.store = store;
    this.catalog = catalog;
    this.interval = interval;
    this.clock = clock;
    this.trouble = new ArchiveTrouble(catalog);
  }

  /** Archives whenever that is this process's duty, until it is interrupted. */
  void run(TaskThreads threads) throws InterruptedException {
    try {
      while (true) {
        threads.sleep(step());
      }
    } finally {
      end();
    }
  }

  /** Does what is due, and returns the pause until the next step. */
  private Duration step() throws InterruptedException {
    try {
      follow(role.duty());
      return PAUSE;
    } catch (BackupFailure e) {
      Interruption.check();
      trouble.has(Step.SAVING, "The oplog is not archived", FailureReason.of(e));
      return AFTER_FAILURE;
    }
  }

  private void follow(Optional<String> duty) throws InterruptedException {
    if (archive.filter(it -> it.feed().wasOffDuty()).isPresent() || !listed.equals(duty)) {
      // Another process may have written to the repository.
      listed = Optional.empty();
    }
    if (duty.isPresent() && archive.filter(it -> !it.set().equals(duty.get())).isPresent()) {
      save(true);
      end();
    }
    if (duty.isEmpty()) {
      creation = Optional.empty();
      save(true);
      if (archive.filter(it -> it.feed().isSaved()).isPresent()) {
        end();
      }
      if (role.isBackupImpossible()) {
        explain();
      } else {
        catalog.end();
      }
    } else if (listed.isPresent() || list(duty)) {
      archive = Optional.of(archive.orElseGet(() -> begin(duty.get())));
      save(false);
    }
    explained &= role.isBackupImpossible();
  }

  /** Reports what can be restored, and why there are no new backups. */
  private void explain() throws InterruptedException {
    if (!explained) {
      explained = true;
      try {
        catalog.begin(store.list(), role.set());
      } catch (BackupFailure e) {
        LOG.info("The repository can't be listed, and may not exist yet: {}", e.getMessage());
      }
      catalog.cantBegin(Role.obstacle());
    }
  }

  /**
   * Reads the repository into the catalog, and returns false if it may have to be created first.
   */
  private boolean list(Optional<String> set) throws InterruptedException {
    BackupStore telling =
        store.telling(
            Listener.LOGGING
                .delay()
                .andThen(cause -> catalog.cantBegin("the repository is delayed: " + cause)));
    try {
      // A repository that had backups a moment ago is unavailable, and must not be replaced by an
      // empty one, until the LossWatch has found it missing for minutes and reported that.
      Optional<Backups> read =
          catalog.backups().equals(Backups.NONE) ? open(telling) : Optional.of(telling.list());
      if (read.isPresent()) {
        trouble.isOver(Step.SAVING);
        catalog.begin(read.get(), set);
        listed = set;
      }
      return read.isPresent();
    } catch (BackupFailure e) {
      catalog.cantBegin(String.valueOf(e.getMessage()));
      throw e;
    }
  }

  /**
   * Reads the repository. A missing one is created if the duty lasts; until then, this is empty.
   */
  private Optional<Backups> open(BackupStore telling) throws InterruptedException {
    if (creation.isPresent()) {
      if (clock.instant().isBefore(creation.get())) {
        return Optional.empty();
      }
      creation = Optional.empty();
      return Optional.of(telling.open());
    }
    try {
      return Optional.of(telling.list());
    } catch (BackupFailure mayBeMissing) {
      creation = Optional.of(clock.instant().plus(BEFORE_CREATION));
      return Optional.empty();
    }
  }

  private SetArchive begin(String set) {
    Optional<OpTime> archived = catalog.backups().resumePoint(set, role.applied().term());
    return new SetArchive(
        set, feeds.open(set, archived, trouble), store, catalog, trouble, interval, clock);
  }

  private void save(boolean isLast) throws InterruptedException {
    if (archive.isEmpty()) {
      return;
    }
    SetArchive current = archive.get();
    OpTime upTo = wanted.get();
    try {
      if ((current.holdsBack(upTo) || current.isDue(isLast)) && !current.save()) {
        wanted.compareAndSet(upTo, OpTime.NONE);
      }
    } catch (BackupFailure ofSpool) {
      // The next one begins where the repository ends.
      end();
      throw ofSpool;
    }
  }

  private void end() throws InterruptedException {
    Optional<SetArchive> ended = archive;
    archive = Optional.empty();
    if (ended.isPresent()) {
      ended.get().feed().end();
    }
  }

  /** Has the repository read again. If the catalog is empty, a missing one is created. */
  void reopen() {
    listed = Optional.empty();
  }

  /** The set whose oplog is being archived now. */
  Optional<String> active() {
    return listed.filter(_ -> archive.filter(it -> it.feed().isReading()).isPresent());
  }

  /** Saves everything up to this entry as soon as it is there. If that fails, it is not hurried. */
  void hurry(OpTime upTo) {
    wanted.set(upTo);
  }
}
