package io.setkeeper.repository.history;

import io.setkeeper.core.state.OpTime;

/**
 * A part of the archived oplog that has no gap. A majority had all of its entries, so two segments
 * of a set that overlap have the same entries there.
 *
 * @param id its name in the repository
 * @param set the {@code replicaSetId}
 * @param from its first entry
 * @param to its last entry
 * @param completeThrough the last second of which no entry is missing after {@code from}. Normally,
 *     only a later entry shows that a second is complete. The segment of a set that was shut down
 *     states it.
 */
public record OplogSegment(
    String id, String set, OpTime from, OpTime to, long completeThrough, ReplayWork work) {
  /** A segment whose work is not known. */
  public OplogSegment(String id, String set, OpTime from, OpTime to, long completeThrough) {
    this(id, set, from, to, completeThrough, ReplayWork.NONE);
  }

  /** A segment of a running set, which may write more entries in the segment's last second. */
  public OplogSegment(String id, String set, OpTime from, OpTime to) {
    this(id, set, from, to, to.seconds() - 1);
  }

  /** Whether everything in this segment is in the other one too. */
  public boolean isWithin(OplogSegment other) {
    return set.equals(other.set)
        && from.compareTo(other.from) >= 0
        && (to.equals(other.to)
            ? completeThrough <= other.completeThrough
            : to.compareTo(other.to) < 0);
  }
}
