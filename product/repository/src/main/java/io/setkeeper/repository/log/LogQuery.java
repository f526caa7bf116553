package io.setkeeper.repository.log;

import java.time.Duration;
import java.time.Instant;

/**
 * What to search the oplog for.
 *
 * @param since the time before which events are not wanted
 * @param minimum the fewest documents in a burst
 * @param withInserts whether bursts of inserts are events, too
 */
public record LogQuery(Instant since, int minimum, boolean withInserts) {
  /** The oplog before the wanted time shows what the usual traffic is. */
  private static final Duration LEAD = Duration.ofMinutes(5);

  public LogQuery(Instant since, int minimum) {
    this(since, minimum, false);
  }

  /** The second from which the oplog is read. */
  long firstSecond() {
    return Math.max(0, since.minus(LEAD).getEpochSecond());
  }
}
