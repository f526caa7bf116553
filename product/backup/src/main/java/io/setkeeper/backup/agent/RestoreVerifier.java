package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.mongod.CloneMongod;
import io.setkeeper.backup.mongod.Fingerprint;
import io.setkeeper.backup.mongod.IndexBuilds;
import io.setkeeper.backup.mongod.ReplayFailure;
import io.setkeeper.backup.mongod.ReplayMode;
import io.setkeeper.backup.mongod.Restoration;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.backup.oplog.LaterEntries;
import io.setkeeper.backup.restore.FetchedBackup;
import io.setkeeper.backup.restore.RestoreSpace;
import io.setkeeper.backup.restore.SpaceWatch;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.history.RestoreRates;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.history.Verification;
import io.setkeeper.repository.log.WorkCounter;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.system.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The restore test: the base backup before the new one, brought to the same time with the archived
 * oplog, must have the same data.
 *
 * @param program the mongod
 * @param directory a directory for the restored files
 * @param volume the size of a member's volume in bytes. It can grow.
 * @param earlier gets the files of the earlier base backup
 */
record RestoreVerifier(
    Path program,
    Repository repository,
    BackupCatalog catalog,
    Path directory,
    LongSupplier volume,
    Fetch earlier) {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreVerifier.class);
  private static final Duration ARCHIVED = Duration.ofMinutes(5);
  private static final int MOST_NAMES = 5;

  /** The longest wait for index builds, because no base backup is made during a restore test. */
  private static final Duration INDEXED = Duration.ofHours(12);

  /** A way to get the files of a base backup. */
  interface Fetch {
    /** From the repository. */
    Fetch DOWNLOAD =
        (parts, files) -> {
          Instant begun = Instant.now();
          parts.fetchCopy(files);
          return Duration.between(begun, Instant.now());
        };

    /** Creates a directory with the files, and returns the time that their download takes. */
    Duration into(FetchedBackup parts, Path files) throws InterruptedException;
  }

  RestoreVerifier(
      Path program,
      Repository repository,
      BackupCatalog catalog,
      Path directory,
      LongSupplier volume) {
    this(program, repository, catalog, directory, volume, Fetch.DOWNLOAD);
  }

  /** The data in recovered files, and the durations of the steps that a restore has too. */
  private record Recovered(Fingerprint data, Duration recovery, Duration validation) {}

  /**
   * A restored base backup.
   *
   * @param peak the most bytes that its files had
   */
  private record Restored(Fingerprint data, long peak, RestoreRates rates) {}

  /** The end of a restore test, whose fault is empty if it has passed. */
  private record Result(String fault, RestoreRates rates) {}

  /**
   * Opens a new base backup, and compares it with the one before it. The catalog gets the result.
   *
   * @param files the copied files. They are deleted before the earlier base backup is fetched, so
   *     the disk never has both.
   * @throws UnusableBackupException if mongod can't open them
   */
  void verify(BaseBackup copy, Path files) throws InterruptedException {
    Instant begun = Instant.now();
    long bytes = DiskSpace.used(files);
    Recovered expected;
    try {
      // A base backup that does not open is deleted, so it gets the mode of a restore's last
      // attempt.
      expected =
          watched(
              new Restoration(program, files, ReplayMode.CONSERVATIVE),
              copy.at(),
              (after, _) -> after,
              () -> {});
    } catch (BackupFailure | MongoException e) {
      Interruption.check();
      throw new UnusableBackupException(e);
    } catch (AbortedException e) {
      // The base backup may still be of use, so it stays.
      conclude(copy, begun, failed(e));
      return;
    } finally {
      var _ = DataFiles.empty(files);
    }
    if (!hasEarlier(copy)) {
      return;
    }
    Optional<RecoveryPlan> plan = awaitPlan(copy);
    if (plan.isEmpty()) {
      // That says nothing of the backups that are there. The next base backup is compared with this
      // one.
      LOG.warn(
          "Restore test skipped: the oplog archive has a gap between the previous base backup and this one");
      return;
    }
    if (!opens(plan.get().copy())) {
      LOG.warn("Restore test skipped: this MongoDB version can't open the previous base backup");
      return;
    }
    catalog.hasStep("Running the restore test");
    conclude(copy, begun, compare(plan.get(), expected, bytes));
  }

  private Result failed(RuntimeException cause) {
    return new Result(FailureReason.of(cause), catalog.backups().rates());
  }

  private void conclude(BaseBackup copy, Instant begun, Result result) throws InterruptedException {
    String fault = result.fault();
    Instant ended = Instant.now();
    RestoreTestResult test = new RestoreTestResult(ended, Duration.between(begun, ended), fault);
    note(new Verification("", copy.set(), test, result.rates(), copy.at().seconds()));
    if (fault.isEmpty()) {
      LOG.info(
          "Restore test passed: the previous base backup and the archived oplog give identical data");
    } else {
      LOG.error("Restore test FAILED: {}", fault);
    }
  }

  /** Saves the result, so that it is known after the end of this process, too. */
  private void note(Verification unsaved) throws InterruptedException {
    try {
      catalog.add(repository.save(unsaved));
    } catch (BackupFailure e) {
      LOG.warn("The result of the restore test can't be saved: {}", e.getMessage());
      catalog.add(unsaved);
    }
  }

  private boolean opens(BaseBackup copy) {
    return Versions.release(program).flatMap(copy::needsInsteadOf).isEmpty();
  }

  private boolean hasEarlier(BaseBackup copy) {
    return catalog.backups().copies().stream()
        .anyMatch(other -> other.set().equals(copy.set()) && other.at().compareTo(copy.at()) < 0);
  }

  /**
   * Restores the earlier base backup, and compares it with the new one.
   *
   * @param bytes the size of the new base backup, to which the earlier one grows
   */
  private Result compare(RecoveryPlan plan, Recovered expected, long bytes)
      throws InterruptedException {
    try {
      var _ = DataFiles.empty(directory);
      FetchedBackup parts = new FetchedBackup(repository, plan, directory.resolve("oplog"));
      long files = Math.max(bytes, parts.copyBytes()) + FetchedBackup.JOURNAL;
      DiskSpace.ofProcess()
          .check(directory, files + parts.oplogBytes() + parts.partBytes(), "the restore test");
      Restored restored = restore(parts, plan.copy().at(), expected.recovery());
      return new Result(fault(plan, restored, expected.data()), restored.rates());
    } catch (BackupFailure | MongoException | AbortedException e) {
      Interruption.check();
      return failed(e);
    } finally {
      var _ = DataFiles.empty(directory);
    }
  }

  /**
   * Like a restore, it tries an ordinary startup recovery if mongod fails with the faster one.
   *
   * @param starts the duration of a recovery without archived entries
   */
  private Restored restore(FetchedBackup parts, OpTime at, Duration starts)
      throws InterruptedException {
    try {
      return restore(parts, at, starts, ReplayMode.SMALL_CACHE);
    } catch (BackupFailure e) {
      Interruption.check();
      if (!(e.getCause() instanceof ReplayFailure)
          || FailureReason.of(e).contains(Repository.FULL)) {
        throw e;
      }
      LOG.warn("Starting the restore test again with a slower replay, because {}", e.getMessage());
      return restore(parts, at, starts, ReplayMode.CONSERVATIVE);
    }
  }

  private Restored restore(FetchedBackup parts, OpTime at, Duration starts, ReplayMode mode)
      throws InterruptedException {
    Path files = DataFiles.empty(directory).resolve("files");
    List<Duration> download = new ArrayList<>();
    SpaceWatch.of("the restore test", directory)
        .during(() -> download.add(earlier.into(parts, files)));
    LongAccumulator peak = new LongAccumulator(Math::max, 0);
    AtomicLong work = new AtomicLong();
    LaterEntries counted =
        (after, to) -> parts.read(after, to.andThen(it -> work.addAndGet(WorkCounter.of(it))));
    Recovered done =
        watched(
            new Restoration(program, files, mode),
            at,
            counted,
            () -> peak.accumulate(DiskSpace.used(files)));
    // The other recovery may have been slow for reasons of its own.
    Duration replay =
        done.recovery().minusMillis(Math.min(starts.toMillis(), done.recovery().toMillis() / 2));
    return new Restored(
        done.data(),
        peak.get(),
        catalog
            .backups()
            .rates()
            .withData(parts.copyBytes(), download.getFirst().plus(done.validation()))
            .withReplay(work.get(), replay));
  }

  /**
   * Returns what is wrong; empty if the data is identical, no earlier damage is left, and every
   * second fits on a volume.
   */
  private String fault(RecoveryPlan plan, Restored restored, Fingerprint expected)
      throws InterruptedException {
    SortedSet<String> different = restored.data().differences(expected);
    if (!different.isEmpty()) {
      return words(different) + " differ";
    }
    // The catalog of a snapshot's pod is as old as the restore test.
    Backups own = repository.list().only(plan.copy().set());
    Optional<String> earlier =
        new UnverifiedBackups(repository, own, directory, this::opens).fault(plan.copy());
    if (earlier.isPresent()) {
      return earlier.get();
    }
    Optional<String> ofCluster =
        expected.hasClusterMetadata()
            ? new ClusterVerification(repository).fault(plan.limit().second())
            : Optional.empty();
    return RestoreSpace.obstacle(repository, own, volume.getAsLong(), directory)
        .or(() -> RestoreSpace.obstacle(plan.limit().second(), restored.peak(), volume.getAsLong()))
        .or(() -> ofCluster)
        .map(why -> Verification.ONLY_SPACE + why)
        .orElse("");
  }

  /** The first of the names, because a report has little room. */
  private static String words(SortedSet<String> names) {
    String first = names.stream().limit(MOST_NAMES).collect(Collectors.joining(", "));
    int more = names.size() - MOST_NAMES;
    return more > 0 ? "%s and %d other collections".formatted(first, more) : first;
  }

  /** Waits until the archive has everything up to the new base backup. */
  private Optional<RecoveryPlan> awaitPlan(BaseBackup copy) throws InterruptedException {
    var _ =
        Poll.of(Duration.ofMillis(500), ARCHIVED)
            .until(() -> catalog.backups().restoreTestOf(copy).isPresent() || !isBehind(copy));
    return catalog.backups().restoreTestOf(copy);
  }

  private boolean isBehind(BaseBackup copy) {
    Backups backups = catalog.backups();
    return backups.archived(copy.set()).filter(to -> to.compareTo(copy.at()) >= 0).isEmpty();
  }

  /**
   * Recovers files, validates them, and reads their data.
   *
   * @param measure runs each second
   */
  private static Recovered watched(
      Restoration restoration, OpTime at, LaterEntries later, Runnable measure)
      throws InterruptedException {
    List<Recovered> result = new ArrayList<>();
    SpaceWatch.of("the restore test", restoration.files())
        .during(
            () -> result.add(recover(restoration, at, later)),
            () -> {
              measure.run();
              restoration.supervision().repeatSometimes();
            });
    return result.getFirst();
  }

  private static Recovered recover(Restoration restoration, OpTime at, LaterEntries later)
      throws InterruptedException {
    Instant begun = Instant.now();
    try (CloneMongod mongod = restoration.recover(at, later)) {
      Duration recovery = Duration.between(begun, Instant.now());
      try {
        if (!IndexBuilds.finish(mongod, INDEXED, restoration.supervision())) {
          throw new AbortedException(
              "an index build did not finish within %d hours".formatted(INDEXED.toHours()));
        }
        Instant indexed = Instant.now();
        validate(restoration, mongod);
        Duration validation = Duration.between(indexed, Instant.now());
        Fingerprint data = Fingerprint.of(mongod.client(), restoration.supervision());
        return new Recovered(data, recovery, validation);
      } catch (MongoException e) {
        mongod.checkProgress();
        throw e;
      }
    }
  }

  /** A base backup with a damaged index still has the documents, so it must not be deleted. */
  private static void validate(Restoration restoration, CloneMongod mongod)
      throws InterruptedException {
    try {
      restoration.validate(mongod);
    } catch (BackupFailure | MongoException e) {
      Interruption.check();
      mongod.checkProgress();
      throw new AbortedException(FailureReason.of(e));
    }
  }

  /**
   * The last part of the config servers' restore test: their repository has a running archive of
   * every shard. Each shard verifies its own data.
   */
  record ClusterVerification(Repository repository) {
    /** The time that a new shard has for its first base backup. */
    private static final Duration FIRST_COPY = Duration.ofHours(1);

    /** Why the cluster as a whole can't be restored to about a second; empty if it can. */
    Optional<String> fault(long second) throws InterruptedException {
      Inventory inventory = new Inventory(repository);
      List<StoredSet> all = inventory.list();
      for (StoredSet own : all) {
        if (own.of().equals(repository.of())) {
          return inventory
              .topology(own)
              .flatMap(it -> fault(ClusterBackups.of(own, it, all), second));
        }
      }
      return Optional.empty();
    }

    static Optional<String> fault(ClusterBackups backups, long second) {
      List<String> behind = backups.behind(second - ReportText.SILENCE.toSeconds());
      List<String> lacking =
          backups.topology().shardsAt(second - FIRST_COPY.toSeconds()).stream()
              .map(Topology.Shard::statefulSet)
              .filter(behind::contains)
              .toList();
      return lacking.isEmpty()
          ? Optional.empty()
          : Optional.of(
              "the cluster can't be restored: this repository has no recent backup of "
                  + String.join(", ", lacking));
    }
  }

  /**
   * The check of the backups whose restore tests have failed or were left out. A restore test
   * replays only the oplog between the last two base backups. Without this check, the next one
   * would succeed although a damaged file still blocks seconds that are offered.
   *
   * @param own the backups of one replica set
   * @param directory a directory for the fetched files, which is emptied
   * @param opens whether the mongod of a restore can open a base backup
   */
  private record UnverifiedBackups(
      Repository repository, Backups own, Path directory, Predicate<BaseBackup> opens) {
    /**
     * Why a second before this base backup can't be restored; empty if all their files can be read.
     */
    Optional<String> fault(BaseBackup upTo) throws InterruptedException {
      List<String> damage = new ArrayList<>();
      for (RecoveryPlan plan : own.unverified(upTo)) {
        try {
          SpaceWatch.of("the restore test", DataFiles.empty(directory))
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
      FetchedBackup parts = new FetchedBackup(repository, plan, directory.resolve("oplog"));
      var _ = parts.read(plan.copy().at(), _ -> {});
      // A restore takes an older base backup instead of a damaged one, if one leads here.
      if (own.restoreTestOf(plan.copy()).map(RecoveryPlan::copy).filter(opens).isEmpty()) {
        parts.fetchCopy(directory.resolve("files"));
      }
    }
  }
}
