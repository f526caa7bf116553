package io.setkeeper.repository.history;

import java.util.List;

/**
 * The parts of a restore.
 *
 * @param copy the files to begin with
 * @param segments the archived oplog to apply, in this order; each one has the last entry of the
 *     one before it
 * @param limit where to stop
 */
public record RecoveryPlan(BaseBackup copy, List<OplogSegment> segments, Limit limit) {
  public RecoveryPlan {
    segments = List.copyOf(segments);
  }

  /** The {@link ReplayWork} between the base backup and the limit. */
  public long work() {
    long work = 0;
    long after = copy.at().seconds();
    for (OplogSegment segment : segments) {
      work += segment.work().between(after, limit.second());
      after = segment.to().seconds();
    }
    return work;
  }
}
