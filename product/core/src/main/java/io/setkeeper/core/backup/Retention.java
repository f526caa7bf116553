package io.setkeeper.core.backup;

import io.setkeeper.core.state.Durations;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How long backups are kept, such as {@code 7d,daily=30,weekly=8,monthly=12}. Pure.
 *
 * <p>As in restic, a count names the last days, weeks or months that have a base backup, and the
 * last base backup of each stays. So a time without backups deletes none of them. The counts
 * include the period, and one base backup can count for a day, a week and a month.
 *
 * @param period the time of which every second can be restored
 * @param weekly a week begins on Monday
 */
public record Retention(Duration period, int daily, int weekly, int monthly) {
  /** The variable of the backup process. */
  public static final String VARIABLE = "SETKEEPER_BACKUP_KEEP";

  /** What is kept if nothing else is said. */
  public static final Retention DEFAULT = new Retention(Duration.ofDays(14), 0, 0, 0);

  private static final int MOST = 3660;

  /** The longest retention, which covers every other one. */
  public static final Retention LONGEST = new Retention(Duration.ofDays(MOST), MOST, MOST, MOST);

  private static final String PERIOD = "the period";
  private static final Pattern COUNT = Pattern.compile("(daily|weekly|monthly)=([0-9]{1,9})");

  /**
   * Reads the setting. Without a period, that of {@link #DEFAULT} applies.
   *
   * @throws IllegalArgumentException with the fault and the remedy, to follow the setting's name
   */
  public static Retention parse(String text) {
    Map<String, Long> parts = new HashMap<>();
    for (String each : text.split(",", -1)) {
      String part = each.strip();
      // Minutes are not accepted, because a user who writes 6m means months.
      Optional<Duration> time = Durations.parse(part).filter(_ -> part.matches(".*[hdw]"));
      Matcher count = COUNT.matcher(part);
      String name;
      long value;
      if (time.isPresent()) {
        name = PERIOD;
        value = time.get().toHours();
        if (value < 1 || value > MOST * 24L) {
          throw mistake("'%s' is not between 1h and %dd".formatted(part, MOST));
        }
      } else if (count.matches()) {
        name = count.group(1);
        value = Long.parseLong(count.group(2));
        if (value > MOST) {
          throw mistake("'%s' is more than %d backups".formatted(part, MOST));
        }
      } else {
        throw mistake(
            "'%s' is neither a period in h, d or w, nor daily=N, weekly=N or monthly=N"
                .formatted(part));
      }
      if (parts.put(name, value) != null) {
        throw mistake("'%s' has %s twice".formatted(text, name));
      }
    }
    return new Retention(
        Duration.ofHours(parts.getOrDefault(PERIOD, DEFAULT.period.toHours())),
        parts.getOrDefault("daily", 0L).intValue(),
        parts.getOrDefault("weekly", 0L).intValue(),
        parts.getOrDefault("monthly", 0L).intValue());
  }

  /** The shortest retention that keeps all that either one keeps. */
  public Retention union(Retention other) {
    return new Retention(
        period.compareTo(other.period) < 0 ? other.period : period,
        Math.max(daily, other.daily),
        Math.max(weekly, other.weekly),
        Math.max(monthly, other.monthly));
  }

  /** Whether neither its period nor one of its counts is smaller than the other's. */
  public boolean covers(Retention other) {
    return union(other).equals(this);
  }

  private static IllegalArgumentException mistake(String fault) {
    return new IllegalArgumentException(
        fault + ". Use a value such as 14d or 7d,daily=30,weekly=8,monthly=12");
  }

  /** The text that {@link #parse} reads. */
  @Override
  public String toString() {
    return (period.toHoursPart() == 0 ? period.toDays() + "d" : period.toHours() + "h")
        + (daily > 0 ? ",daily=" + daily : "")
        + (weekly > 0 ? ",weekly=" + weekly : "")
        + (monthly > 0 ? ",monthly=" + monthly : "");
  }
}
