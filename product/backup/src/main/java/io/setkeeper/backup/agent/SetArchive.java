package io.setkeeper.backup.agent;

import io.setkeeper.backup.agent.ArchiveTrouble.Step;
import io.setkeeper.backup.oplog.Spool;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * The archive of one replica set while this process adds to it: an {@link OplogFeed} reads the
 * oplog, and the caller saves that at an interval.
 *
 * <p>A save has all entries of its segment, so the repository can drop the saves before it. A
 * segment ends after an hour or an election, or when it is full. Then its files are deleted here.
 */
final class SetArchive {
  /** Larger segments need more disk. Smaller ones make more snapshots, which slow restic down. */
  static final long SEGMENT_SIZE = 256L * 1024 * 1024;

  private static final Duration SEGMENT = Duration.ofHours(1);
  private static final String EFFECT =
      "The oplog can't be uploaded, and is buffered on this pod's disk";

  private final String set;
  private final OplogFeed feed;
  private final BackupStore store;
  private final BackupCatalog catalog;
  private final ArchiveTrouble trouble;
  private final Duration interval;
  private final InstantSource clock;
  private Instant nextSave;
  private Instant segmentEnd;
  private OpTime savedTo = OpTime.NONE;
  private boolean hasFailed;
  private boolean isBehind;

  /**
   * @param set the {@code replicaSetId}
   * @param interval the time from the start of one save to the next
   */
  SetArchive(
      String set,
      OplogFeed feed,
      BackupStore store,
      BackupCatalog catalog,
      ArchiveTrouble trouble,
      Duration interval,
      InstantSource clock) {
    this.set = set;
    this.feed = feed;
    this.store =
        store.telling(
            cause -> trouble.has(Step.SAVING, EFFECT, "the repository is delayed: " + cause));
    this.catalog = catalog;
    this.trouble = trouble;
    this.interval = interval;
    this.clock = clock;
    this.nextSave = clock.instant().plus(interval);
    this.segmentEnd = clock.instant().plus(SEGMENT);
  }

  String set() {
    return set;
  }

  OplogFeed feed() {
    return feed;
  }

  /** Whether an entry was read, and the repository does not have it. */
  boolean holdsBack(OpTime entry) {
    return entry.compareTo(savedTo) > 0
        && feed.last().filter(last -> last.compareTo(entry) >= 0).isPresent();
  }

  /**
   * Whether a save is due. After one that has failed, the next waits for the interval.
   *
   * @param isLast whether nothing more will be read
   */
  boolean isDue(boolean isLast) {
    boolean isUrgent = isLast || isBehind || feed.isFull() || holdsBack(feed.requested());
    return !feed.isSaved() && (clock.instant().isAfter(nextSave) || (isUrgent && !hasFailed));
  }

  /**
   * Saves the entries so far, or a segment's worth of them.
   *
   * @return whether the repository has taken them
   * @throws BackupFailure if the spool can't be used any more
   */
  boolean save() throws InterruptedException {
    nextSave = clock.instant().plus(interval);
    OpTime read = feed.last().orElse(OpTime.NONE);
    Spool.Ready ready = feed.take();
    try {
      catalog.add(store.save(set, ready));
    } catch (BackupFailure e) {
      hasFailed = true;
      if (store.isGone(e)) {
        catalog.wasMissed();
      }
      trouble.has(Step.SAVING, EFFECT, String.valueOf(e.getMessage()));
      return false;
    }
    hasFailed = false;
    savedTo = ready.to();
    isBehind = savedTo.compareTo(read) < 0;
    trouble.isOver(Step.SAVING);
    // The end of this segment shows for good that the set was in service in the new term.
    boolean hasNewTerm = ready.from().term() != ready.to().term();
    if (feed.saved(hasNewTerm || clock.instant().isAfter(segmentEnd))) {
      segmentEnd = clock.instant().plus(SEGMENT);
    }
    return true;
  }
}
