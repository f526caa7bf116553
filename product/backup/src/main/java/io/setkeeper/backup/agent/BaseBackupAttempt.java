package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.CheckpointHold;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.MongodAddress;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.restic.Listener;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt at a base backup, with the steps that every {@link BaseBackupMethod} needs.
 *
 * @param set the {@code replicaSetId}
 */
record BaseBackupAttempt(
    String set,
    BackupSettings settings,
    MongoClient mongod,
    Role role,
    Repository repository,
    BackupCatalog catalog,
    Archiver archiver,
    Retries retries) {
  private static final Logger LOG = LoggerFactory.getLogger(BaseBackupAttempt.class);
  private static final Duration MAJORITY = Duration.ofMinutes(10);

  /** What is done while the member's files do not change. */
  interface LockedWork {
    /**
     * Does it.
     *
     * @param shouldContinue false as soon as the lock has ended
     * @return whether it is complete
     */
    boolean run(BooleanSupplier shouldContinue) throws InterruptedException;
  }

  /** What is done while mongod writes no periodic checkpoints. */
  interface HeldWork<T> {
    T run() throws InterruptedException;
  }

  /**
   * The state of the locked files.
   *
   * @param at the newest entry of their oplog, which a majority has
   * @param features their featureCompatibilityVersion; empty if it is not known
   */
  record Moment(OpTime at, Optional<MongoVersion> features) {}

  /**
   * Locks the member, does the work, and unlocks it.
   *
   * @throws BackupFailure if the lock ended before the work, or its last write was rolled back
   */
  Moment whileLocked(LockedWork work) throws InterruptedException {
    HostPort primary = begin();
    Optional<MongoVersion> features = Versions.features(mongod);
    boolean pauses = role.pausesWrites();
    OpTime at;
    try (MongoClient remote = Agent.remote(MongodAddress.of(primary), settings.access())) {
      LockWatch watch =
          new LockWatch(
              remote,
              settings.pod(),
              role.votes(),
              lock -> catalog.hasProgress(it -> it.with(lock)),
              InstantSource.system());
      try {
        at = locked(primary, pauses, watch, work);
      } finally {
        Duration locked = watch.end();
        LOG.info("Unlocked: the mongod was locked for {} ms", locked.toMillis());
        if (pauses) {
          catalog.hasProgress(it -> it.plusPause(locked));
        }
      }
    }
    awaitMajority(at);
    return new Moment(at, features);
  }

  /**
   * Checks that the member may be locked, and counts the attempt, which strains it from now on.
   *
   * <p>The limit of a lock begins with the lock. So the member must be behind by less than a tenth
   * of its oplog's window, or it could fall off the primary's oplog within that limit.
   *
   * @return the primary
   */
  HostPort begin() {
    HostPort primary = role.primary().orElseThrow(() -> BackupFailure.postponed(Role.obstacle()));
    long lag = role.lag();
    OpTime applied = role.applied();
    OpTime needed = new OpTime(applied.term(), Math.max(0, applied.seconds() - 10 * lag), 0);
    if (lag > 0 && !OplogTail.goesBackTo(mongod, needed)) {
      throw BackupFailure.postponed("this member is too far behind the primary to be locked");
    }
    retries.locks();
    return primary;
  }

  private OpTime locked(HostPort primary, boolean pauses, LockWatch watch, LockedWork work)
      throws InterruptedException {
    Supplier<Optional<MemberLock.Cause>> objection =
        () ->
            role.mayBeLocked() && (pauses || !role.pausesWrites())
                ? watch.objection().map(why -> new MemberLock.Cause(why, false))
                : Optional.of(MemberLock.MEMBER_NEEDED);
    try (MemberLock lock =
        new MemberLock(
            settings.mongod(), settings.access(), primary, role.isPrimary(), objection)) {
      OpTime at = OplogTail.newestHere(mongod);
      OplogTail.lastWriteHere(mongod).ifPresent(watch::wasGranted);
      boolean all = false;
      try {
        all = work.run(() -> lock.isIntact() && !Thread.currentThread().isInterrupted());
      } catch (BackupFailure e) {
        // Files change and vanish as soon as the lock ends. Then its end is the cause.
        if (lock.release()) {
          throw e;
        }
      }
      if (!lock.release() || !all) {
        String why =
            "mongod was unlocked before the base backup was complete: " + lock.cause().words();
        if (lock.cause().isNeeded()) {
          retries.interrupted();
          throw BackupFailure.postponed(why);
        }
        throw new BackupFailure(why);
      }
      return at;
    }
  }

  /** Suspends the checkpoints, does the work, and resumes them. */
  <T> T withoutCheckpoints(HeldWork<T> work) throws InterruptedException {
    try (MongoClient client =
        DirectClient.open(
            settings.mongod(),
            settings.access().onLoopback(),
            CheckpointHold.HOLDER,
            Agent.CLIENT_TIMEOUT)) {
      CheckpointHold hold =
          new CheckpointHold((db, it) -> client.getDatabase(db).runCommand(it, BsonDocument.class));
      hold.take(Instant.now());
      try {
        return work.run();
      } finally {
        resume(hold);
      }
    }
  }

  private static void resume(CheckpointHold hold) {
    try {
      hold.release();
    } catch (MongoException e) {
      // The closed connection lets the agent or the sidecar release the hold.
      LOG.info("The checkpoints can't be resumed yet: {}", FailureReason.of(e));
    }
  }

  boolean isSinceMongoDb7() {
    return Versions.release(settings.program()).filter(it -> it.isSince(7, 0)).isPresent();
  }

  /** Writes a checkpoint, so that the one of the lock has little left to write. */
  void checkpoint() {
    var _ = mongod.getDatabase("admin").runCommand(new BsonDocument("fsync", new BsonInt32(1)));
  }

  /** The repository, whose progress goes into the report. */
  Repository reporting() {
    return repository.telling(
        new Listener(
            Listener.LOGGING.progress().andThen(catalog::hasStep), Listener.LOGGING.delay()));
  }

  /**
   * Waits until a majority has the base backup's last entry. Otherwise, it could still be rolled
   * back.
   */
  private void awaitMajority(OpTime at) throws InterruptedException {
    if (!Poll.of(Duration.ofMillis(200), MAJORITY)
        .until(() -> OplogTail.newest(mongod).filter(it -> it.compareTo(at) >= 0).isPresent())) {
      throw new BackupFailure(
          "the last write in the base backup was not majority-committed within %d minutes"
              .formatted(MAJORITY.toMinutes()));
    }
    if (!OplogTail.has(mongod, at)) {
      throw new BackupFailure("the last write in the base backup was rolled back");
    }
  }

  /** Takes note that the repository has the base backup, and has the oplog archived beyond it. */
  void saved(BaseBackup copy) {
    OpTime at = copy.at();
    LOG.info("Saved the base backup of {}", at.words());
    catalog.add(copy);
    archiver.hurry(new OpTime(at.term(), at.seconds() + 1, 1));
  }

  /**
   * Deletes a saved base backup that mongod can't open, and returns the failure of this attempt.
   */
  BackupFailure discard(BaseBackup copy, RuntimeException why) throws InterruptedException {
    catalog.discard(copy);
    repository.delete(List.of(copy.id()));
    return new BackupFailure("the base backup is unusable: " + why.getMessage(), why);
  }
}
