package io.setkeeper.simulator.report;

import io.setkeeper.simulator.trace.Trace;
import java.util.Locale;

/**
 * An event, with its number in the list.
 *
 * @param number from 0, in the order of the trace
 */
record Moment(int number, Trace.Event event) {

  /** The anchor in the list. */
  String anchor() {
    return anchor(number);
  }

  static String anchor(int number) {
    return "e" + number;
  }

  /** The pod that the event concerns, or the lane if it concerns none. */
  String pod() {
    return event.lane().substring(event.lane().indexOf('/') + 1);
  }

  /** Returns whether the event is of this kind. */
  boolean is(Trace.Kind kind) {
    return event.kind() == kind;
  }

  /** The time of the event, as minutes:seconds.thousandths. */
  String time() {
    return time(event.at());
  }

  static String time(long millis) {
    return String.format(
        Locale.ROOT, "%d:%02d.%03d", millis / 60_000, millis / 1_000 % 60, millis % 1_000);
  }
}
