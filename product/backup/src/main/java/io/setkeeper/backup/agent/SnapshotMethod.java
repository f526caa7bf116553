package io.setkeeper.backup.agent;

import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.core.backup.SnapshotAnswer;
import io.setkeeper.core.backup.SnapshotRequest;
import io.setkeeper.core.backup.SnapshotRequest.Step;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The base backup from a VolumeSnapshot. The member is locked only until the storage has cut the
 * snapshot. Then a pod of its own runs the {@link SnapshotJob} on a volume that is made from the
 * snapshot.
 *
 * <p>Why the snapshot has the files of the lock: it is requested after the lock has begun, and
 * {@link BaseBackupAttempt#whileLocked} fails unless the lock has lasted until the snapshot was
 * cut.
 */
final class SnapshotMethod implements BaseBackupMethod {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotMethod.class);
  private static final int REPETITIONS = 2;
  private static final Duration SWEEP = Duration.ofSeconds(10);

  /** The time that the storage has to provision a volume that is larger than its snapshot. */
  private static final Duration LARGER_VOLUME = Duration.ofMinutes(5);

  private final Optional<String> snapshotClass;
  private final Function<SnapshotRequest, SnapshotAnswer> sidecar;

  /** Held during a base backup, so that no sweep deletes its objects. */
  private final ReentrantLock inUse = new ReentrantLock();

  /** Whether objects may be left. At first, they may be those of a process that was killed. */
  private boolean mayHaveLeftovers;

  /**
   * @param snapshotClass the VolumeSnapshotClass; empty if no snapshots are wanted
   */
  SnapshotMethod(
      Optional<String> snapshotClass, Function<SnapshotRequest, SnapshotAnswer> sidecar) {
    this.snapshotClass = snapshotClass;
    this.sidecar = sidecar;
    this.mayHaveLeftovers = snapshotClass.isPresent();
  }

  /**
   * Deletes objects that could not be deleted at the end of their base backup, until it is
   * interrupted.
   */
  void sweep() throws InterruptedException {
    while (true) {
      inUse.lockInterruptibly();
      try {
        mayHaveLeftovers = mayHaveLeftovers && !newSteps().remove();
      } finally {
        inUse.unlock();
      }
      Thread.sleep(SWEEP);
    }
  }

  @Override
  public boolean copy(BaseBackupAttempt attempt) throws InterruptedException {
    if (snapshotClass.isEmpty()) {
      return false;
    }

    inUse.lockInterruptibly();
    try {
      untilNotEvicted(steps -> copy(attempt, steps, List.of(snapshotClass.get())));
      attempt.catalog().hasSnapshotFault("");
      return true;
    } catch (SnapshotFailure e) {
      LOG.warn("Copying the files instead of a snapshot: {}", e.getMessage());
      attempt.catalog().hasSnapshotFault(String.valueOf(e.getMessage()));
      return false;
    } finally {
      try {
        mayHaveLeftovers = !newSteps().remove();
      } finally {
        inUse.unlock();
      }
    }
  }

  /** The work with one snapshot. */
  interface Round {
    void run(SnapshotSteps steps) throws InterruptedException;
  }

  /**
   * Starts again after an eviction, because a snapshot locks the member only for seconds. The pod
   * has changed its volume, so each round needs new objects; its first step deletes the old ones.
   */
  void untilNotEvicted(Round round) throws InterruptedException {
    for (int evictions = 0; ; evictions++) {
      try {
        round.run(newSteps());
        return;
      } catch (SnapshotFailure | BackupFailure e) {
        if (evictions == REPETITIONS
            || !SnapshotAnswer.isEviction(String.valueOf(e.getMessage()))) {
          throw e;
        }
        LOG.warn("Starting again with a new VolumeSnapshot: {}", e.getMessage());
      }
    }
  }

  private SnapshotSteps newSteps() {
    return new SnapshotSteps(sidecar, UUID.randomUUID().toString());
  }

  private static void copy(
      BaseBackupAttempt attempt, SnapshotSteps steps, List<String> snapshotClass)
      throws InterruptedException {
    attempt.catalog().hasStep("Taking a VolumeSnapshot");
    steps.await(Step.PREPARE, snapshotClass);
    boolean isTested = attempt.settings().hasRestoreTest();
    // The restore test needs the files once, and room for the oplog.
    long leastBytes = isTested ? 2 * DiskSpace.used(attempt.settings().data()) : 0;
    long volume = attempt.settings().data().toFile().getTotalSpace();
    BaseBackupAttempt.Moment moment =
        attempt.whileLocked(
            shouldContinue -> steps.await(Step.CUT, snapshotClass, shouldContinue::getAsBoolean));
    OpTime at = moment.at();
    attempt.archiver().hurry(new OpTime(at.term(), at.seconds() + 1, 1));
    attempt.catalog().hasStep("Waiting for a volume to be provisioned from the VolumeSnapshot");
    steps.await(Step.READY, List.of());
    steps.start(
        leastBytes,
        new SnapshotJob(attempt.set(), at, moment.features(), volume).arguments(),
        Poll.of(LARGER_VOLUME, LARGER_VOLUME)::isOver);
    String step =
        (isTested ? "Uploading and verifying" : "Uploading")
            + " the VolumeSnapshot in a separate pod";
    LOG.info("{}", step);
    attempt.catalog().hasStep(step);
    SnapshotResults results = new SnapshotResults(attempt, at);
    try {
      var _ = steps.await(Step.FINISH, List.of(), results::lookForCopy);
    } catch (SnapshotFailure e) {
      steps.repeatLog();
      results.read();
      if (results.hasCopy()) {
        if (!isTested) {
          return;
        }
        // A copy of the files would lock the member for long, and save the same again.
        throw new BackupFailure(
            "the VolumeSnapshot was uploaded, but not verified: " + e.getMessage(), e);
      }
      throw e;
    }
    steps.repeatLog();
    results.read();
  }

  /**
   * The reader of what a {@link SnapshotJob} has saved. It puts the backup and its restore test
   * into the catalog.
   */
  private static final class SnapshotResults {
    private static final Duration EVERY = Duration.ofMinutes(1);

    private final BaseBackupAttempt attempt;
    private final OpTime at;
    private Instant looked = Instant.now();

    /**
     * @param at the newest entry in the snapshot's oplog
     */
    SnapshotResults(BaseBackupAttempt attempt, OpTime at) {
      this.attempt = attempt;
      this.at = at;
    }

    /**
     * Looks for the base backup now and then: it can be restored long before its restore test ends.
     */
    boolean lookForCopy() throws InterruptedException {
      if (looked.plus(EVERY).isBefore(Instant.now()) && !hasCopy()) {
        try {
          read();
        } catch (BackupFailure e) {
          LOG.warn("The repository can't be checked for the new base backup: {}", e.getMessage());
        }
        looked = Instant.now();
      }
      return true;
    }

    /** Reads the repository. The job deletes its base backup again if mongod can't open it. */
    void read() throws InterruptedException {
      Backups saved = attempt.repository().list();
      Backups known = attempt.catalog().backups();
      attempt
          .catalog()
          .remove(
              own(known).stream()
                  .filter(it -> !own(saved).contains(it))
                  .map(BaseBackup::id)
                  .toList());
      own(saved).stream().filter(it -> !own(known).contains(it)).forEach(attempt::saved);
      saved.restoreTests().stream()
          .filter(restoreTest ->
              known.restoreTests().stream().noneMatch(it -> it.id().equals(restoreTest.id())))
          .forEach(attempt.catalog()::add);
    }

    /** Whether the repository had the base backup when it was last read. */
    boolean hasCopy() {
      return !own(attempt.catalog().backups()).isEmpty();
    }

    private List<BaseBackup> own(Backups backups) {
      return backups.copies().stream()
          .filter(copy -> copy.set().equals(attempt.set()) && copy.at().equals(at))
          .toList();
    }
  }
}
