package io.setkeeper.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SinceTest {
  private static final Instant NOW = Instant.parse("2026-01-10T07:00:00Z");
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  @ParameterizedTest
  @CsvSource({
    "1h30m, 2026-01-10T05:30:00Z",
    "2d, 2026-01-08T07:00:00Z",
    "03:00, 2026-01-10T02:00:00Z",
    "22:00, 2026-01-09T21:00:00Z",
    "2026-01-09, 2026-01-08T23:00:00Z",
    "2026-01-09T12:00:00Z, 2026-01-09T12:00:00Z"
  })
  void anAgeADayOrATimeIsRead(String text, Instant meant) {
    assertThat(Since.of(text, NOW, BERLIN)).isEqualTo(meant);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "12", "-1h", "latest", "2027-01-01", "25:00", "99999999999999999999h"})
  void anythingElseIsRefusedWithExamples(String text) {
    assertThatThrownBy(() -> Since.of(text, NOW, BERLIN))
        .isInstanceOfSatisfying(
            CommandException.class, it -> assertThat(it.remedy()).contains("12h"));
  }
}
