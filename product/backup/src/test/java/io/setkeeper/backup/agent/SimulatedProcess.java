package io.setkeeper.backup.agent;

import io.setkeeper.backup.agent.BackupSimulation.Mutant;
import io.setkeeper.backup.oplog.Spool;
import io.setkeeper.core.backup.ArchiveInterval;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.ReplayWork;
import io.setkeeper.repository.history.Schedule;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * One run of a pod's backup process. Its tasks are the product's, and its mongod writes one oplog
 * entry each second.
 */
final class SimulatedProcess implements Duty, BaseBackupSource {
  private static final String SET = "rs";
  private static final Duration TICK = Duration.ofSeconds(5);
  private static final Duration OPLOG_WINDOW = Duration.ofMinutes(6);
  private static final Schedule SCHEDULE = new Schedule(Duration.ofMinutes(10), ZoneOffset.UTC);

  private final BackupSimulation world;
  private final int ordinal;
  private final VirtualTime time;
  private final BackupCatalog catalog;
  private final Archiver archiver;
  private final Retries retries;
  private final LossWatch losses;
  private Optional<BackupReport> report = Optional.empty();
  private Optional<Feed> feed = Optional.empty();
  private boolean isAlive = true;
  private boolean hasDuty;
  private boolean isSilent;

  /** The monitor of the {@link LossWatch}, at which a thread must not block here. */
  private boolean isWatching;

  SimulatedProcess(BackupSimulation world, int ordinal, Retention kept, Path failures) {
    this.world = world;
    this.ordinal = ordinal;
    time = world.time();
    BackupStore store = world.bucket();
    catalog = new BackupCatalog(it -> report = it, Optional.of(kept.period()));
    archiver = new Archiver(this::open, this, store, catalog, ArchiveInterval.DEFAULT, time);
    retries = new Retries(SCHEDULE.every(), failures);
    losses =
        new LossWatch(
            store,
            catalog,
            kept,
            () -> false,
            () -> set().isPresent(),
            (path, text) -> world.sidecar(ordinal, path, text),
            archiver::reopen,
            time);
    Retention applied = world.has(Mutant.DELETES_TOO_EARLY) ? new Retention(TICK, 0, 0, 0) : kept;
    RetentionTask retention =
        new RetentionTask(
            applied,
            (_, _) -> applied,
            SCHEDULE.zone(),
            store,
            catalog,
            retries::isUnfinished,
            () -> false,
            this::beforeDeletion,
            time);
    BaseBackupScheduler scheduler =
        new BaseBackupScheduler(
            this, this, archiver::active, catalog, SCHEDULE, retries, retention, time);
    repeat(this::observe);
    repeat(() -> time.sleep(archiver.step()));
    repeat(scheduler::step);
    repeat(() -> {
      enterWatch();
      losses.step();
      isWatching = false;
    });
  }

  /** Idle steps are rarer than in production, where they would take most of a run's time. */
  private void repeat(VirtualTime.Work step) {
    time.start(
        () -> isAlive,
        () -> {
          while (true) {
            time.sleep(world.upTo(TICK).plus(TICK.dividedBy(2)));
            step.run();
          }
        });
  }

  private void enterWatch() {
    while (isWatching) {
      time.sleep(Duration.ofMillis(500));
    }
    isWatching = true;
  }

  private void beforeDeletion(Backups before, Backups listed) {
    if (world.has(Mutant.DELETES_WITHOUT_A_CHECKPOINT)) {
      catalog.refresh(before, listed);
      return;
    }
    enterWatch();
    try {
      losses.beforeDeletion(before, listed);
    } finally {
      isWatching = false;
    }
  }

  void kill() {
    isAlive = false;
    report = Optional.empty();
  }

  /** What it has last reported to its sidecar. */
  Optional<BackupReport> lastReport() {
    return report;
  }

  /** A mongod that does not answer leaves the duty as it was. */
  private void observe() {
    isSilent = world.isSilent(ordinal);
    hasDuty = isSilent ? hasDuty : world.isChosen(ordinal);
    feed.ifPresent(Feed::read);
  }

  @Override
  public Optional<String> duty() {
    return Optional.of(SET).filter(_ -> hasDuty);
  }

  @Override
  public Optional<String> set() {
    return Optional.of(SET).filter(_ -> !isSilent);
  }

  @Override
  public boolean isBackupImpossible() {
    return false;
  }

  @Override
  public OpTime applied() {
    return entry(time.instant().getEpochSecond());
  }

  private static OpTime entry(long second) {
    return new OpTime(1, second, 1);
  }

  @Override
  public void report(Instant now) {
    // Nothing of the pod's disk or node decides anything.
  }

  @Override
  public Optional<Instant> request() {
    return world.request();
  }

  @Override
  public Optional<MongoVersion> features() {
    return Optional.empty();
  }

  @Override
  public Optional<String> oplogGrowth(Backups backups, String set, Instant now) {
    return Optional.empty();
  }

  /** As in a {@link BaseBackupAttempt}, only the lock needs the duty. */
  @Override
  public void copy(String set, String why) throws InterruptedException {
    catalog.hasStep("Copying");
    retries.locks();
    OpTime at = applied();
    time.sleep(world.upTo(Duration.ofSeconds(10)));
    if (!world.isChosen(ordinal) || world.isSilent(ordinal)) {
      retries.interrupted();
      throw BackupFailure.postponed("mongod was unlocked");
    }
    time.sleep(world.upTo(Duration.ofSeconds(40)));
    boolean isCovered = catalog.backups().restoreTestOf(new BaseBackup("", set, at)).isPresent();
    BaseBackup copy = world.bucket().save(set, at);
    catalog.add(copy);
    archiver.hurry(entry(at.seconds() + 1));
    time.sleep(world.upTo(Duration.ofSeconds(90)));
    if (isCovered && world.failsToOpen()) {
      catalog.discard(copy);
      world.bucket().delete(List.of(copy.id()));
      throw new BackupFailure("the base backup is unusable");
    }
  }

  private OplogFeed open(String set, Optional<OpTime> archived, ArchiveTrouble trouble) {
    feed = Optional.of(new Feed(archived));
    return feed.get();
  }

  /** The seconds of the oplog that an {@link OplogReader} would have. */
  private final class Feed implements OplogFeed {
    private final Optional<OpTime> archived;
    private long from;
    private long read;
    private long taken;
    private long saved;
    private boolean isReading;
    private boolean wasOffDuty;

    Feed(Optional<OpTime> archived) {
      this.archived = archived;
    }

    void read() {
      wasOffDuty |= !hasDuty;
      isReading = hasDuty && !isSilent;
      if (!isReading) {
        return;
      }
      long now = time.instant().getEpochSecond();
      if (read == 0) {
        from = Math.max(archived.map(OpTime::seconds).orElse(now), now - OPLOG_WINDOW.toSeconds());
      }
      read = now;
    }

    @Override
    public boolean isReading() {
      return isReading;
    }

    @Override
    public OpTime requested() {
      return OpTime.NONE;
    }

    @Override
    public boolean wasOffDuty() {
      boolean was = wasOffDuty;
      wasOffDuty = false;
      return was;
    }

    @Override
    public Optional<OpTime> last() {
      return read == 0 ? Optional.empty() : Optional.of(entry(read));
    }

    @Override
    public boolean isSaved() {
      return saved == read;
    }

    @Override
    public boolean isFull() {
      return false;
    }

    @Override
    public Spool.Ready take() {
      taken = read;
      return new Spool.Ready(Path.of(""), entry(from), entry(taken), ReplayWork.NONE);
    }

    /** A busy set fills a segment in minutes. */
    @Override
    public boolean saved(boolean ends) {
      saved = taken;
      boolean hasEnded = ends || taken - from > 300;
      from = hasEnded ? taken : from;
      return hasEnded;
    }

    @Override
    public void end() {
      feed = Optional.empty();
    }
  }
}
