package io.setkeeper.backup.agent;

import io.setkeeper.backup.agent.BackupSimulation.Mutant;
import io.setkeeper.backup.oplog.Spool;
import io.setkeeper.core.backup.ArchiveInterval;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.backup.SetShutdown;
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
import java.util.Map;
import java.util.Optional;

/**
 * One run of a pod's backup process. Its {@link BackupTasks} are the product's, and its mongod
 * writes one oplog entry each second.
 */
final class SimulatedProcess implements Duty, BaseBackupSource, BackupTasks.Shutdown {
  private static final String SET = "rs";
  private static final Duration TICK = Duration.ofSeconds(5);
  private static final Duration PRE_STOP = Duration.ofSeconds(30);
  private static final Duration OPLOG_WINDOW = Duration.ofMinutes(6);
  private static final Schedule SCHEDULE = new Schedule(Duration.ofMinutes(10), ZoneOffset.UTC);

  private final BackupSimulation world;
  private final int ordinal;
  private final VirtualTime time;
  private final BackupCatalog catalog;
  private final SimulatedThreads threads;
  private final BackupTasks tasks;
  private Optional<BackupReport> report = Optional.empty();
  private Optional<Feed> feed = Optional.empty();
  private Optional<SetShutdown> notice = Optional.empty();
  private boolean hasDuty;
  private boolean isSilent;

  SimulatedProcess(BackupSimulation world, int ordinal, Retention kept, Path failures) {
    this.world = world;
    this.ordinal = ordinal;
    time = world.time();
    // Idle steps are rarer than in production, where they would take most of a run's time.
    threads = new SimulatedThreads(time, () -> world.upTo(TICK).plus(TICK.dividedBy(2)));
    catalog = new BackupCatalog(it -> report = it, Optional.of(kept.period()));
    Retention applied = world.has(Mutant.DELETES_TOO_EARLY) ? new Retention(TICK, 0, 0, 0) : kept;
    BackupStore store = world.bucket();
    tasks =
        new BackupTasks(
            threads,
            catalog,
            new BackupTasks.Surroundings(
                this,
                this::open,
                store,
                store,
                (_, _) -> applied,
                () -> false,
                this::askSidecar,
                failures),
            new BackupTasks.Policy(SCHEDULE, ArchiveInterval.DEFAULT, applied));
    tasks.start(this::watchDuty, this);
  }

  private String askSidecar(String path, String text) {
    // The task of the base backups stores a checkpoint only before a deletion.
    if (world.has(Mutant.DELETES_WITHOUT_A_CHECKPOINT)
        && !text.isEmpty()
        && threads.isCurrent("copy")) {
      return text;
    }
    return world.sidecar(ordinal, path, text);
  }

  /** SIGTERM. Returns when the process has exited. */
  void terminate(boolean withWholeSet) throws InterruptedException {
    notice = withWholeSet ? Optional.of(new SetShutdown(Map.of())) : Optional.empty();
    tasks.stop(this);
    report = Optional.empty();
  }

  /** SIGKILL. */
  void kill() {
    threads.kill();
    report = Optional.empty();
  }

  /** What it has last reported to its sidecar. */
  Optional<BackupReport> lastReport() {
    return report;
  }

  /** A mongod that does not answer leaves the duty as it was. */
  private void watchDuty() {
    while (true) {
      threads.sleep(TICK.dividedBy(2));
      isSilent = world.isSilent(ordinal);
      hasDuty = isSilent ? hasDuty : world.isChosen(ordinal);
      feed.ifPresent(Feed::read);
    }
  }

  @Override
  public Optional<SetShutdown> awaitNotice() {
    time.sleep(world.upTo(PRE_STOP));
    return notice;
  }

  /** As a {@link FinalArchive}, it continues where the repository ends. */
  @Override
  public void archive(SetShutdown shutdown, Backups known) {
    try {
      Backups backups = world.bucket().list();
      Optional<OpTime> from = backups.newest(SET).map(backups::reach);
      long oldest = applied().seconds() - OPLOG_WINDOW.toSeconds();
      if (from.isPresent()
          && from.get().seconds() >= oldest
          && from.get().compareTo(applied()) < 0) {
        var _ =
            world
                .bucket()
                .save(SET, new Spool.Ready(Path.of(""), from.get(), applied(), ReplayWork.NONE));
      }
    } catch (BackupFailure _) {
      // The next process continues the archive.
    }
  }

  @Override
  public void finishSecondRepository() {
    // There is none.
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
    tasks.retries().locks();
    OpTime at = applied();
    time.sleep(world.upTo(Duration.ofSeconds(10)));
    if (!world.isChosen(ordinal) || world.isSilent(ordinal)) {
      tasks.retries().interrupted();
      throw BackupFailure.postponed("mongod was unlocked");
    }
    time.sleep(world.upTo(Duration.ofSeconds(40)));
    boolean isCovered = catalog.backups().restoreTestOf(new BaseBackup("", set, at)).isPresent();
    BaseBackup copy = world.bucket().save(set, at);
    catalog.add(copy);
    tasks.archiver().hurry(entry(at.seconds() + 1));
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
