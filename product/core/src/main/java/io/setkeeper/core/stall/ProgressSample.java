package io.setkeeper.core.stall;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** What a mongod reported about its progress at one moment. */
public sealed interface ProgressSample {
  /** No process listens: it has exited, or is still recovering after its start. */
  record NotListening() implements ProgressSample {}

  /** The request timed out. */
  record TimedOut() implements ProgressSample {}

  /** The request failed in another way, such as rejected credentials. That shows no stall. */
  record Failed() implements ProgressSample {}

  /**
   * The answer to {@code serverStatus}.
   *
   * @param replicates whether the member is PRIMARY or SECONDARY
   * @param io empty without WiredTiger, and on 5.0 while a step-down waits for its lock
   * @param commitPoint the timestamp of the last majority-committed write that it knows
   * @param activity empty unless {@link StallDetector#needsActivity} has asked for it
   * @param space the space of its volume; it is not read for each sample
   * @param devices the block devices of its node by name, which the sidecar adds
   */
  record Answered(
      boolean replicates,
      Optional<Io> io,
      boolean acceptsConnections,
      OptionalLong commitPoint,
      Optional<Activity> activity,
      Optional<Space> space,
      Map<String, Device> devices)
      implements ProgressSample {
    public Answered withDevices(Map<String, Device> read) {
      return new Answered(replicates, io, acceptsConnections, commitPoint, activity, space, read);
    }
  }

  /** The size of a file system, and what is left of it. */
  record Space(long totalBytes, long freeBytes) {}

  /**
   * The size of a block device, and the kernel's counters of the requests that it has completed.
   */
  record Device(long bytes, long reads, long writes, long writtenBytes) {}

  /** What a mongod is doing that can explain a lack of progress. */
  enum Activity {
    NONE,
    INDEX_BUILD,
    /** Setkeeper's backup has locked it. */
    BACKUP_LOCK,
    /** Somebody else has run {@code fsyncLock}. */
    USER_LOCK
  }

  /**
   * WiredTiger's counters of its file system calls, since the start of the process.
   *
   * @param journalSyncs the completed syncs of the journal. Each makes all writes so far durable.
   * @param journalSyncTime the time that they took together
   * @param journalBytes the bytes that were added to the journal, durable or not
   * @param dataBytes the bytes that were written to the data files
   */
  record Io(
      long journalSyncs,
      Duration journalSyncTime,
      long journalBytes,
      long dataBytes,
      boolean checkpointRuns,
      Calls reads,
      Calls writes,
      Calls fsyncs) {
    /** The mean time of the journal syncs since an earlier sample; empty if there was none. */
    public Optional<Duration> syncLatencySince(Io earlier) {
      long syncs = journalSyncs - earlier.journalSyncs;
      return syncs > 0
          ? Optional.of(journalSyncTime.minus(earlier.journalSyncTime).dividedBy(syncs))
          : Optional.empty();
    }

    long completedCalls() {
      return reads.completed + writes.completed + fsyncs.completed;
    }

    boolean isWriting() {
      return writes.active + fsyncs.active > 0;
    }

    boolean isWaiting() {
      return isWriting() || reads.active > 0;
    }

    /**
     * Whether calls are in progress, and none has completed since an earlier sample. A frozen file
     * system still serves reads, so they don't count while a write waits.
     */
    boolean isBlockedSince(Io earlier) {
      return isWaiting()
          && writes.completed == earlier.writes.completed
          && fsyncs.completed == earlier.fsyncs.completed
          && (isWriting() || reads.completed == earlier.reads.completed);
    }
  }

  /** The calls of one kind that have returned, and those that are in progress. */
  record Calls(long completed, long active) {}
}
