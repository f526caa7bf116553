package io.setkeeper.core.backup;

import java.time.Duration;

/**
 * The time between two saves of the oplog archive.
 *
 * <p>It can only be shorter than the default. So whoever waits for the archive, or reports that it
 * has stopped, can count on a save every minute without knowing the setting.
 */
public final class ArchiveInterval {
  /** The variable of the backup container that sets it. */
  public static final String VARIABLE = "SETKEEPER_BACKUP_ARCHIVE_EVERY";

  /** The default, which is also the longest interval. */
  public static final Duration DEFAULT = Duration.ofMinutes(1);

  /** Each save starts restic, and an idle set writes no more than one entry in this time. */
  private static final Duration SHORTEST = Duration.ofSeconds(10);

  private ArchiveInterval() {}

  /**
   * Parses a number of seconds such as {@code 15s}, or {@code 1m}. An empty text is the default.
   *
   * @throws IllegalArgumentException if it is not an allowed interval
   */
  public static Duration parse(String text) {
    if (text.isEmpty() || text.equals("1m")) {
      return DEFAULT;
    }
    if (text.matches("[0-9]{2}s")) {
      Duration interval = Duration.parse("PT" + text);
      if (interval.compareTo(SHORTEST) >= 0 && interval.compareTo(DEFAULT) <= 0) {
        return interval;
      }
    }
    throw new IllegalArgumentException(
        "'%s' is not an interval from 10s to 1m, such as 15s".formatted(text));
  }
}
