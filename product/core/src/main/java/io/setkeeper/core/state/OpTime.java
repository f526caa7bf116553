package io.setkeeper.core.state;

import java.time.Instant;
import java.util.Comparator;

/**
 * A position in the oplog, from replSetGetStatus.
 *
 * @param term the term in which the entry was written; -1 if there is no entry
 * @param seconds the seconds of the timestamp, since 1970
 * @param increment the number of the entry within its second
 */
public record OpTime(long term, long seconds, long increment) implements Comparable<OpTime> {
  /** The position of a member that has applied nothing. */
  public static final OpTime NONE = new OpTime(-1, 0, 0);

  private static final Comparator<OpTime> ORDER =
      Comparator.comparingLong(OpTime::term)
          .thenComparingLong(OpTime::seconds)
          .thenComparingLong(OpTime::increment);

  /** Whether nothing was ever applied. The member has no data yet, or its data is not known. */
  public boolean isNone() {
    return seconds == 0;
  }

  /** The time of the entry, as text for a person. */
  public String words() {
    return isNone() ? "nothing" : Instant.ofEpochSecond(seconds) + " (term " + term + ")";
  }

  @Override
  public int compareTo(OpTime other) {
    return ORDER.compare(this, other);
  }

  /** The number of seconds that this position lags behind {@code other}; 0 if it does not lag. */
  public long secondsBehind(OpTime other) {
    return compareTo(other) >= 0 ? 0 : Math.max(0, other.seconds - seconds);
  }
}
