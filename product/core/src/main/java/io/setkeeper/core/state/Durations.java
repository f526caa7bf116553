package io.setkeeper.core.state;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parsing and comparison of durations such as {@code 90s}, {@code 1h30m} or {@code 2w}. */
public final class Durations {
  private static final Pattern FORM =
      Pattern.compile(
          "(?=.)(?:(N)w)?(?:(N)d)?(?:(N)h)?(?:(N)m)?(?:(N)s)?".replace("N", "\\d{1,9}"));
  private static final long[] SECONDS = {604_800, 86_400, 3600, 60, 1};

  private Durations() {}

  /** Returns empty if the text is not a duration. */
  public static Optional<Duration> parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    long seconds = 0;
    for (int i = 0; i < SECONDS.length; i++) {
      seconds += parts.group(i + 1) == null ? 0 : Long.parseLong(parts.group(i + 1)) * SECONDS[i];
    }
    return Optional.of(Duration.ofSeconds(seconds));
  }

  public static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
