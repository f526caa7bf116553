package io.setkeeper.cli.option;

import io.setkeeper.core.state.Durations;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The converter for durations of up to one day. A number without a unit means seconds. */
public final class DurationConverter implements ITypeConverter<Duration> {
  @Override
  public Duration convert(String text) {
    Duration time =
        Durations.parse(text.matches("\\d+") ? text + "s" : text)
            .orElseThrow(() ->
                new TypeConversionException(
                    "'" + text + "' is not a duration: use 120, 120s, 2m or 1h30m"));
    if (time.compareTo(Duration.ofDays(1)) > 0) {
      throw new TypeConversionException("'" + text + "' is more than a day");
    }
    return time;
  }
}
