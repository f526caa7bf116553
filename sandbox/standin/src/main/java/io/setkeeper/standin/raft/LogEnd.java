package io.setkeeper.standin.raft;

import java.util.Comparator;

/**
 * The end of a member's log, including Raft's own entries. A member does not vote for a candidate
 * whose log ends before its own.
 *
 * @param term the term of the last entry
 * @param index the index of the last entry; -1 if there is none
 */
public record LogEnd(long term, long index) implements Comparable<LogEnd> {
  /** The end of an empty log. */
  public static final LogEnd NONE = new LogEnd(0, -1);

  private static final Comparator<LogEnd> ORDER =
      Comparator.comparingLong(LogEnd::term).thenComparingLong(LogEnd::index);

  @Override
  public int compareTo(LogEnd other) {
    return ORDER.compare(this, other);
  }
}
