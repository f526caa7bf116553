package io.setkeeper.backup.agent;

import io.setkeeper.backup.agent.ArchiveTrouble.Step;
import io.setkeeper.backup.oplog.Spool;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.restic.Listener;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.system.Poll;
import java.time.Duration;

/**
 * The archive of one replica set while this process adds to it: a thread reads the oplog into a
 * spool, and the caller saves that at an interval.
 *
 * <p>A save has all entries of its segment, so the repository can drop the saves before it. A
 * segment ends after an hour, or when it is full. Then its files are deleted here.
 */
final class SetArchive {
  /** Larger segments need more disk. Smaller ones make more snapshots, which slow restic down. */
  static final long SEGMENT_SIZE = 256L * 1024 * 1024;

  private static final Duration SEGMENT = Duration.ofHours(1);
  private static final String EFFECT =
      "The oplog can't be uploaded, and is buffered on this pod's disk";

  private final String set;
  private final Spool spool;
  private final OplogReader reader;
  private final Repository repository;
  private final BackupCatalog catalog;
  private final ArchiveTrouble trouble;
  private final Duration interval;
  private final Thread thread;
  private Poll nextSave;
  private Poll hour = timer(SEGMENT);
  private OpTime savedTo = OpTime.NONE;
  private boolean hasFailed;
  private boolean isBehind;

  /**
   * Starts the reader.
   *
   * @param set the {@code replicaSetId}
   * @param interval the time from the start of one save to the next
   */
  SetArchive(
      String set,
      Spool spool,
      OplogReader reader,
      Repository repository,
      BackupCatalog catalog,
      ArchiveTrouble trouble,
      Duration interval) {
    this.set = set;
    this.spool = spool;
    this.reader = reader;
    this.repository =
        repository.telling(
            new Listener(
                Listener.LOGGING.progress(),
                cause -> trouble.has(Step.SAVING, EFFECT, "the repository is delayed: " + cause)));
    this.catalog = catalog;
    this.trouble = trouble;
    this.interval = interval;
    this.nextSave = timer(interval);
    this.thread = Thread.ofVirtual().name("oplog").start(reader::run);
  }

  private static Poll timer(Duration time) {
    return Poll.of(time, time);
  }

  String set() {
    return set;
  }

  OplogReader reader() {
    return reader;
  }

  /** Whether the repository has all that was read. */
  boolean isSaved() {
    return spool.unsaved() == 0;
  }

  /** Whether an entry was read, and the repository does not have it. */
  boolean holdsBack(OpTime entry) {
    return entry.compareTo(savedTo) > 0
        && spool.last().filter(last -> last.compareTo(entry) >= 0).isPresent();
  }

  /**
   * Whether a save is due. After one that has failed, the next waits for the interval.
   *
   * @param isLast whether nothing more will be read
   */
  boolean isDue(boolean isLast) {
    boolean isUrgent =
        isLast
            || isBehind
            || spool.isFull()
            || (reader.isTight() && spool.unsaved() >= spool.fileSize());
    return !isSaved() && (nextSave.isOver() || (isUrgent && !hasFailed));
  }

  /**
   * Saves the entries so far, or a segment's worth of them.
   *
   * @return whether the repository has taken them
   * @throws BackupFailure if the spool can't be used any more
   */
  boolean save() throws InterruptedException {
    nextSave = timer(interval);
    OpTime read = spool.last().orElse(OpTime.NONE);
    Spool.Ready ready = spool.take();
    try {
      catalog.add(repository.save(ready.directory(), set, ready.from(), ready.to(), ready.work()));
    } catch (BackupFailure e) {
      hasFailed = true;
      trouble.has(Step.SAVING, EFFECT, String.valueOf(e.getMessage()));
      return false;
    }
    hasFailed = false;
    savedTo = ready.to();
    isBehind = savedTo.compareTo(read) < 0;
    trouble.isOver(Step.SAVING);
    if (spool.saved(hour.isOver() || (reader.isTight() && spool.holdsMoreThanAFile()))) {
      hour = timer(SEGMENT);
    }
    return true;
  }

  /** Ends the reader, and deletes the spool. */
  void end() throws InterruptedException {
    try (spool) {
      thread.interrupt();
      thread.join();
    }
  }
}
