package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import com.mongodb.MongoSocketException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.agent.ArchiveTrouble.Step;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.backup.oplog.Spool;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.ArchiveRequest;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.system.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.bson.RawBsonDocument;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that reads the oplog into a spool. It never waits for the repository.
 *
 * <p>Without room on the disk, it reads only one file ahead of the repository, and the other
 * entries wait in the mongod. If the room shrinks further, it deletes its newest files.
 */
final class OplogReader implements OplogFeed {
  private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

  private final OplogSource source;
  private final Spool spool;
  private final Optional<OpTime> archived;
  private final BooleanSupplier isDuty;
  private final LongSupplier room;
  private final ArchiveTrouble trouble;
  private final AtomicBoolean wasOffDuty = new AtomicBoolean();
  private final Thread thread = Thread.ofVirtual().name("oplog").unstarted(this::run);
  private volatile boolean isReading;
  private volatile boolean isTight;
  private volatile OpTime requested = OpTime.NONE;

  /** Whether the last attempt has failed. Only the reading thread uses it. */
  private boolean hasFailed;

  /**
   * A reader that has not begun.
   *
   * @param archived the last entry that the repository has
   * @param room the bytes that may still be written; negative if there are too many
   */
  OplogReader(
      OplogSource source,
      Spool spool,
      Optional<OpTime> archived,
      BooleanSupplier isDuty,
      LongSupplier room,
      ArchiveTrouble trouble) {
    this.source = source;
    this.spool = spool;
    this.archived = archived;
    this.isDuty = isDuty;
    this.room = room;
    this.trouble = trouble;
  }

  /** Returns the way to read a source into a spool in a directory. */
  static Opener of(OplogSource source, Duty role, Path directory) {
    return (set, archived, trouble) ->
        new OplogReader(
                source,
                new Spool(DataFiles.empty(directory), SetArchive.SEGMENT_SIZE),
                archived,
                () -> role.duty().equals(Optional.of(set)),
                () -> DiskSpace.ofProcess().room(directory),
                trouble)
            .start();
  }

  /** Reads whenever that is this process's duty, until its {@link #end}. */
  OplogReader start() {
    thread.start();
    return this;
  }

  private void run() {
    try {
      while (true) {
        Thread.sleep(step());
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reads for as long as it may, and returns the pause after that. */
  private Duration step() throws InterruptedException {
    try {
      if (!isDuty.getAsBoolean()) {
        isReading = false;
        hasFailed = false;
        wasOffDuty.set(true);
      } else if (hasRoom()) {
        follow();
        return Duration.ZERO;
      }
      return PAUSE;
    } catch (RuntimeException e) {
      Interruption.check();
      isReading = false;
      if (!(e instanceof MongoException || e instanceof BackupFailure)) {
        LOG.error("Unexpected error, trying again", e);
      }
      failed(e);
      return AFTER_FAILURE;
    }
  }

  /** A mongod that stops or starts causes one failure, so only the second in a row is reported. */
  void failed(RuntimeException e) {
    if (hasFailed) {
      boolean isSilent = e instanceof MongoSocketException || e instanceof MongoTimeoutException;
      trouble.has(
          Step.READING,
          "The oplog is not archived",
          isSilent ? "mongod does not answer" : FailureReason.of(e));
    } else {
      LOG.info("Reading the oplog was interrupted, trying again: {}", FailureReason.of(e));
    }
    hasFailed = true;
  }

  private void follow() throws InterruptedException {
    Optional<OpTime> last = spool.last().or(() -> archived);
    try (OplogSource.Chosen chosen = source.after(last)) {
      follow(chosen.mongod(), last, chosen.isBest());
    }
  }

  private void follow(MongoClient mongod, Optional<OpTime> last, BooleanSupplier isBest)
      throws InterruptedException {
    OpTime begin = last.or(() -> OplogTail.newest(mongod)).orElse(OpTime.NONE);
    try (OplogTail tail = OplogTail.open(mongod, begin)) {
      if (last.isEmpty()) {
        LOG.info("Oplog archiving has started");
      } else if (!begin.equals(tail.begin())) {
        spool.gap();
        LOG.warn(
            OplogTail.goesBackTo(mongod, begin)
                ? "The set has rolled back the archived write of {}: the archive has a gap until {}"
                : "The oplog does not go back to {}: the archive has a gap until {}",
            begin.words(),
            tail.begin().words());
      } else if (spool.last().isPresent()) {
        // The spool has this one.
        var _ = tail.next();
      }
      do {
        readSome(tail);
        isReading = true;
        hasFailed = false;
        trouble.isOver(Step.READING);
      } while (!tail.hasEnded() && isDuty.getAsBoolean() && isBest.getAsBoolean() && hasRoom());
      if (tail.hasEnded()) {
        Thread.sleep(PAUSE);
      }
    }
  }

  /** Reads for a second, or a file's worth. A check of the disk for each entry would be slow. */
  private void readSome(OplogTail tail) throws InterruptedException {
    Poll second = Poll.of(PAUSE, PAUSE);
    long until = spool.unsaved() + spool.fileSize();
    do {
      Interruption.check();
      tail.next().ifPresent(this::add);
    } while (!second.isOver() && !tail.hasEnded() && spool.unsaved() < until);
  }

  private void add(RawBsonDocument entry) {
    spool.add(entry);
    if (ArchiveRequest.isIn(entry)) {
      requested = Entries.position(entry);
    }
  }

  /** It deletes files only if it returns false. The tail is then opened again. */
  private boolean hasRoom() {
    long left = room.getAsLong();
    if (left < 0 && !isTight) {
      LOG.warn(
          "The disk is nearly full, so entries that can't be uploaded remain only in mongod's oplog");
    }
    isTight = left < 0;
    if (!isTight || spool.unsaved() < spool.fileSize()) {
      return true;
    }
    if (left < -2 * spool.fileSize()) {
      spool.free(-left - spool.fileSize());
    }
    return false;
  }

  @Override
  public boolean isReading() {
    return isReading;
  }

  @Override
  public boolean wasOffDuty() {
    return wasOffDuty.getAndSet(false);
  }

  @Override
  public Optional<OpTime> last() {
    return spool.last();
  }

  @Override
  public OpTime requested() {
    return requested;
  }

  @Override
  public boolean isSaved() {
    return spool.unsaved() == 0;
  }

  /** Nothing may stay needlessly on a disk without room. */
  @Override
  public boolean isFull() {
    return spool.isFull() || (isTight && spool.unsaved() >= spool.fileSize());
  }

  @Override
  public Spool.Ready take() {
    return spool.take();
  }

  @Override
  public boolean saved(boolean ends) {
    return spool.saved(ends || (isTight && spool.holdsMoreThanAFile()));
  }

  @Override
  public void end() throws InterruptedException {
    try (spool) {
      thread.interrupt();
      thread.join();
    }
  }
}
