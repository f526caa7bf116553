package io.setkeeper.backup.agent;

import io.setkeeper.backup.oplog.Spool;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.ArchiveRequest;
import java.util.Optional;

/** The entries of a set's oplog that are being read, on their way to the repository. */
interface OplogFeed {
  /** The way to begin reading. */
  interface Opener {
    /**
     * Begins to read, whenever that is this process's duty.
     *
     * @param archived the last entry that the repository has
     */
    OplogFeed open(String set, Optional<OpTime> archived, ArchiveTrouble trouble);
  }

  /** Whether the mongod gives its oplog. */
  boolean isReading();

  /** Whether the duty was elsewhere at some time since the last call. */
  boolean wasOffDuty();

  /** The last entry that was read; empty if there was none. */
  Optional<OpTime> last();

  /** The last {@link ArchiveRequest} among the entries that were read. */
  OpTime requested();

  /** Whether the repository has all that was read. */
  boolean isSaved();

  /** Whether so much was read that it should be saved now. */
  boolean isFull();

  /** The present segment, with all its entries so far. Needs unsaved entries. */
  Spool.Ready take();

  /**
   * Takes note that the repository has what was taken.
   *
   * @param ends whether the segment is to end
   * @return whether it has ended, which it also does when it is full
   */
  boolean saved(boolean ends);

  /** Stops reading, and discards what was not saved. */
  void end() throws InterruptedException;
}
