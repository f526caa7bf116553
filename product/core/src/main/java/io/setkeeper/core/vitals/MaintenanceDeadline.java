package io.setkeeper.core.vitals;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The time by which the CronJob of {@code setkeeper maintain} must have run again. */
public final class MaintenanceDeadline {
  /** The periods in which the fields after the minute repeat: hour, day, month and weekday. */
  private static final List<Duration> PERIODS =
      List.of(Duration.ofDays(1), Duration.ofDays(31), Duration.ofDays(366), Duration.ofDays(7));

  private MaintenanceDeadline() {}

  /**
   * Twice the period in which a cron schedule repeats, so that one missed run raises no alert.
   *
   * @param since the last run, or since when the first one is expected
   */
  public static Instant of(String schedule, Instant since) {
    return since.plus(period(schedule.strip()).multipliedBy(2));
  }

  private static Duration period(String schedule) {
    List<String> fields = List.of(schedule.split("\\s+", -1));
    if (fields.size() != PERIODS.size() + 1) {
      return switch (schedule) {
        case "@hourly" -> Duration.ofHours(1);
        case "@weekly" -> Duration.ofDays(7);
        case "@monthly" -> Duration.ofDays(31);
        case "@yearly", "@annually" -> Duration.ofDays(366);
        default -> Duration.ofDays(1);
      };
    }
    return IntStream.range(0, PERIODS.size())
        .filter(field -> !Set.of("*", "?").contains(fields.get(field + 1)))
        .mapToObj(PERIODS::get)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ofHours(1));
  }
}
