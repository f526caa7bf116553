package io.setkeeper.repository.history;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/**
 * The times at which a base backup is due: 03:00, and from then on after each period.
 *
 * @param every the period, at most a day
 */
public record Schedule(Duration every, ZoneId zone) {
  private static final LocalTime FIRST = LocalTime.of(3, 0);

  /** The last of these times that is not after now. */
  public Instant latest(Instant now) {
    ZonedDateTime first = now.atZone(zone).with(FIRST);
    Instant begin = (first.toInstant().isAfter(now) ? first.minusDays(1) : first).toInstant();
    return begin.plus(every.multipliedBy(Duration.between(begin, now).dividedBy(every)));
  }
}
