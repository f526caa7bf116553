package io.setkeeper.system;

import java.time.Duration;
import java.time.Instant;

/** Durations as a person reads them. */
public final class DurationText {
  private static final int HOURS_PER_DAY = 24;
  private static final int DAYS_PER_YEAR = 365;

  private DurationText() {}

  /** Formats a measured time for a sentence: {@code 30 s}, {@code 4 min 12 s}. */
  public static String exact(Duration time) {
    long minutes = time.toMinutes();
    return (minutes > 0 ? minutes + " min " : "") + time.toSecondsPart() + " s";
  }

  /** Formats an estimate: {@code 90 s}, {@code 12 min}, {@code 1 h}, {@code 3 h 20 min}. */
  public static String rounded(Duration time) {
    if (time.toMinutes() < 2) {
      return time.toSeconds() + " s";
    }
    Duration near = time.plusSeconds(30);
    return ((near.toHours() > 0 ? near.toHours() + " h " : "")
            + (near.toMinutesPart() > 0 ? near.toMinutesPart() + " min" : ""))
        .strip();
  }

  /**
   * Formats an age as kubectl does in a table, coarser as it grows: {@code 5s}, {@code 2m30s},
   * {@code 15m}, {@code 3h20m}, {@code 20h}, {@code 2d3h}, {@code 400d}.
   */
  public static String age(Instant from, Instant to) {
    long seconds = Duration.between(from, to).toSeconds();
    if (seconds < -1) {
      return "<invalid>";
    }
    if (seconds < 0) {
      return "0s";
    }
    long minutes = seconds / 60;
    long hours = minutes / 60;
    long days = hours / HOURS_PER_DAY;
    if (seconds < 120) {
      return seconds + "s";
    }
    if (minutes < 10) {
      return two(minutes, "m", seconds % 60, "s");
    }
    if (hours < 3) {
      return minutes + "m";
    }
    if (hours < 8) {
      return two(hours, "h", minutes % 60, "m");
    }
    if (hours < 48) {
      return hours + "h";
    }
    if (days < 8) {
      return two(days, "d", hours % HOURS_PER_DAY, "h");
    }
    if (days < 2 * DAYS_PER_YEAR) {
      return days + "d";
    }
    long years = days / DAYS_PER_YEAR;
    return years < 8 ? two(years, "y", days % DAYS_PER_YEAR, "d") : years + "y";
  }

  private static String two(long large, String largeUnit, long small, String smallUnit) {
    return small == 0 ? large + largeUnit : large + largeUnit + small + smallUnit;
  }
}
