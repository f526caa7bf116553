package io.setkeeper.core.backup;

import java.time.Duration;
import java.time.format.DateTimeParseException;

/** The settings for the time between base backups, and for the recovery time. */
public final class BackupTimes {
  /** The variable with the time between two base backups. */
  public static final String EVERY = "SETKEEPER_BACKUP_EVERY";

  /** The variable with the target for the recovery time. */
  public static final String RECOVERY_TIME = "SETKEEPER_BACKUP_RECOVERY_TIME";

  private static final Duration SHORTEST = Duration.ofMinutes(1);
  private static final Duration LONGEST = Duration.ofDays(1);

  private BackupTimes() {}

  /** Parses a period, such as {@code 24h} or {@code PT24H}. */
  public static Duration period(String text) {
    return Duration.parse(text.startsWith("P") ? text : "PT" + text);
  }

  /**
   * Parses a value of {@link #EVERY}.
   *
   * @throws IllegalArgumentException if it is not an allowed interval
   */
  public static Duration every(String text) {
    try {
      Duration every = period(text);
      if (every.compareTo(SHORTEST) >= 0 && every.compareTo(LONGEST) <= 0) {
        return every;
      }
      throw new IllegalArgumentException("%s=%s is not between 1m and 24h".formatted(EVERY, text));
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(
          "%s=%s is not a period such as 24h".formatted(EVERY, text), e);
    }
  }

  /**
   * Checks a value of {@link #RECOVERY_TIME}.
   *
   * @throws IllegalArgumentException unless it is a period, {@code auto} or {@code none}
   */
  public static void checkRecoveryTime(String text) {
    if (!text.matches("auto|none|([1-9][0-9]{0,3}h)?([1-9][0-9]{0,3}m)?")) {
      throw new IllegalArgumentException(
          "%s=%s is invalid: use a period such as 30m or 2h, auto, or none"
              .formatted(RECOVERY_TIME, text));
    }
  }
}
