package io.setkeeper.cli.option;

import io.setkeeper.core.state.Durations;
import io.setkeeper.remote.CommandException;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.restore.common.RestoreTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.stream.Stream;

/** The reader of {@code --since}: an age such as {@code 1h30m}, a day, or a time. Pure. */
public final class Since {
  private Since() {}

  /**
   * The time that a text means. A time of day that is still to come means yesterday.
   *
   * @throws CommandException if it means none, or one in the future
   */
  public static Instant of(String given, Instant now, ZoneId zone) {
    String text = given.strip();
    Optional<Duration> age = Durations.parse(text);
    if (age.isPresent()) {
      return now.minus(age.get());
    }
    String time = text.matches("\\d{4}-\\d\\d-\\d\\d") ? text + " 00:00" : text;
    return Stream.of(now, now.atZone(zone).minusDays(1).toInstant())
        .flatMap(today -> time(time, today, zone).stream())
        .filter(it -> !it.isAfter(now))
        .findFirst()
        .orElseThrow(() ->
            new CommandException(
                "--since '%s' is neither an age nor a time in the past".formatted(given),
                "Write it as 90m, 12h or 2d, as 22:00, or as '2026-12-17 22:00'"));
  }

  private static Optional<Instant> time(String text, Instant today, ZoneId zone) {
    try {
      return RestoreTime.target(text, today, zone) instanceof RestoreTarget.Second(Instant at)
          ? Optional.of(at)
          : Optional.empty();
    } catch (CommandException _) {
      return Optional.empty();
    }
  }
}
