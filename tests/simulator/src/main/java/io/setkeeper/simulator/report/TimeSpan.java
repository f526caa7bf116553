package io.setkeeper.simulator.report;

import java.util.List;

/**
 * A time span with a label.
 *
 * @param from the start, in milliseconds since the start of the run
 * @param to the end; the same as {@code from} if no end is known
 * @param what a member's state, or the text of a fault
 * @param cause the number of the event that started it
 */
record TimeSpan(long from, long to, String what, int cause) {

  /** Returns whether the span overlaps the time between two moments. */
  boolean touches(long begin, long end) {
    return from < end && (to > begin || (to == from && from >= begin));
  }

  /** Returns the spans that overlap the time between two moments. */
  static List<TimeSpan> between(List<TimeSpan> all, long begin, long end) {
    return all.stream().filter(segment -> segment.touches(begin, end)).toList();
  }
}
