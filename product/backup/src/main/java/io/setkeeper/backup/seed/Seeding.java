package io.setkeeper.backup.seed;

import com.mongodb.MongoException;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.mongod.InitialSyncNeeded;
import io.setkeeper.backup.mongod.ReplayMode;
import io.setkeeper.backup.mongod.Restoration;
import io.setkeeper.backup.mongod.SeededFiles;
import io.setkeeper.backup.mongod.Supervision;
import io.setkeeper.backup.oplog.RestoreScope;
import io.setkeeper.backup.restore.FetchedBackup;
import io.setkeeper.backup.restore.RestoreProgress;
import io.setkeeper.backup.restore.RestoreSpace;
import io.setkeeper.backup.restore.SpaceWatch;
import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.backup.SeedAnswer;
import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.system.DurationText;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One attempt to prepare a member's files. It checks all that it can before the download.
 *
 * <p>The archive grows meanwhile, so it is applied in rounds, until the files are close to the
 * primary. The primary's oplog then only has to cover the last round.
 */
final class Seeding {
  private static final int MOST_ROUNDS = 6;

  /**
   * The lag in seconds that is worth another round. A secondary serves reads while it catches up.
   */
  private static final long MOST_LAG = 180;

  /** From an archive that is this far behind, those reads would be too stale. */
  private static final Duration STOPPED = Duration.ofMinutes(15);

  /** The seconds that mongod has for starting and joining before its last entry is overwritten. */
  private static final long LEAST_MARGIN = 60;

  private final BackupSettings settings;
  private final Path work;
  private final RunningSet set;
  private final SeedVolume volume;
  private final Consumer<String> out;
  private final Repository repository;
  private volatile String step = "waiting until the member has no vote";
  private volatile Instant end = Instant.EPOCH;

  Seeding(BackupSettings settings, Path work, RunningSet set, Consumer<String> out) {
    this.settings = settings;
    this.work = work;
    this.set = set;
    this.volume = SeedVolume.of(settings);
    this.out = out;
    this.repository =
        new Repository(settings.environment(), settings.of(), work.resolve("restic"))
            .withoutLocks();
  }

  /**
   * Prepares the files.
   *
   * @param bytes the size of a running member's files
   * @throws InitialSyncNeeded if the backups are unsuitable
   */
  void run(HostPort self, long bytes, ReplayMode mode) throws InterruptedException {
    FileOptions options = set.retry(RunningSet.PATIENCE, it -> it.fileOptions(settings));
    if (options.incompatible().isPresent()) {
      throw new InitialSyncNeeded(
          "its mongod can't open a base backup with the option " + options.incompatible().get());
    }
    Backups backups = repository.list();
    RunningSet.Primary primary = set.retry(RunningSet.PATIENCE, it -> it);
    SeedPlan plan =
        SeedPlan.of(
            backups, primary.replicaSetId(), primary.features(), bytes, primary.oplogWindow());
    OpTime archived = backups.reach(plan.base());
    if (!primary.has(archived)) {
      throw new InitialSyncNeeded(
          "the primary's oplog does not continue the backups, which end at " + archived.words());
    }
    if (primary.lag(archived) > STOPPED.toSeconds()) {
      throw new InitialSyncNeeded("the oplog archive has stopped at " + archived.words());
    }
    if (primary.buildsIndex()) {
      throw new InitialSyncNeeded("an index build is in progress");
    }
    FetchedBackup fetched = parts(plan.recovery());
    SeedPlan.checkSpace(RestoreSpace.needed(fetched), DiskSpace.ofProcess().room(settings.data()));
    end = Instant.now().plus(plan.estimate());
    try (RestoreProgress _ = new RestoreProgress(Duration.ofSeconds(5), _ -> tell())) {
      var _ = set.retry(RunningSet.PATIENCE, it -> it.admit(self, plan.base().set(), archived));
      SpaceWatch.of("seeding", settings.data(), work)
          .during(
              () -> {
                begin("fetching the base backup");
                fetched.fetchCopy(volume.files());
                volume.flush();
                catchUp(
                    self,
                    plan,
                    new Restoration(
                        settings.program(),
                        volume.files(),
                        Supervision.telling(out),
                        mode,
                        RestoreScope.ALL,
                        options));
              },
              new PrimaryCheck(this::obstacle, Instant::now));
    }
  }

  private Optional<String> obstacle() {
    Optional<RunningSet.Primary> primary = set.primary();
    if (primary.isEmpty()) {
      return Optional.of("the set has no primary");
    }
    try {
      return primary.get().request(settings).orElse(null) instanceof SeedAnswer.Refused(String why)
          ? Optional.of(why)
          : Optional.empty();
    } catch (MongoException lockedOrBusy) {
      return Optional.empty();
    }
  }

  private void catchUp(HostPort self, SeedPlan plan, Restoration restoration)
      throws InterruptedException {
    RecoveryPlan next = plan.after(plan.base().at(), repository.list());
    for (int round = 1; ; round++) {
      begin("applying the archived oplog");
      try (SeededFiles files =
          SeededFiles.recover(restoration, next.copy().at(), parts(next), round == 1)) {
        begin("checking the collections");
        if (round == 1 && !plan.isTested()) {
          restoration.validate(files.alone());
        } else {
          files.correctCounts(set.retry(RunningSet.PATIENCE, it -> it)::stats, round > 1);
        }
        OpTime last = files.last();
        boolean hasMargin = set.retry(RunningSet.PATIENCE, it -> it.margin(last) >= LEAST_MARGIN);
        boolean isClose =
            hasMargin && set.retry(RunningSet.PATIENCE, it -> it.lag(last) <= MOST_LAG);
        if (!isClose && round < MOST_ROUNDS) {
          RecoveryPlan newer = plan.after(last, repository.list());
          if (!newer.limit().equals(next.limit())) {
            next = newer;
            files.alone().stop();
            continue;
          }
        }
        if (!hasMargin) {
          throw new InitialSyncNeeded(
              "the primary overwrites its oplog faster than the archive is applied");
        }
        begin("comparing the files with the primary");
        files.finish(set.retry(RunningSet.PATIENCE, it -> it.admit(self, plan.base().set(), last)));
        return;
      }
    }
  }

  private FetchedBackup parts(RecoveryPlan plan) throws InterruptedException {
    return new FetchedBackup(repository, plan, work.resolve("oplog"));
  }

  private void begin(String next) {
    step = next;
    tell();
  }

  private void tell() {
    Duration left = Duration.between(Instant.now(), end);
    String time =
        left.toSeconds() > 0
            ? "about %s left".formatted(DurationText.rounded(left))
            : "taking longer than estimated";
    out.accept(new SeedReport(SeedReport.Phase.RUNNING, step + ", " + time).line());
  }
}
