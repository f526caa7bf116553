package io.setkeeper.operations.resize;

import io.setkeeper.core.state.Plural;
import java.time.Duration;
import java.util.Locale;

/** Times for a person. */
final class Times {
  private Times() {}

  /** A time, rounded: {@code 40 seconds}, {@code 12 minutes}, {@code 5 hours}. */
  static String words(Duration time) {
    long seconds = time.toSeconds();
    if (seconds < 90) {
      return Plural.of(Math.max(1, seconds), "second");
    }
    return seconds < 5400
        ? Plural.of(Math.round(seconds / 60.0), "minute")
        : Plural.of(Math.round(seconds / 3600.0), "hour");
  }

  /**
   * The time that something has taken: {@code 1h40m}. However long it is, the text changes before
   * the patience is over.
   */
  static String soFar(Duration time, Duration patience) {
    long step = Math.max(1, patience.toSeconds() / 2);
    return Duration.ofSeconds(time.toSeconds() / step * step)
        .toString()
        .replace("PT", "")
        .toLowerCase(Locale.ROOT);
  }
}
