package io.setkeeper.operations.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreTimeTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final Instant NOW = Instant.parse("2026-12-17T23:30:00Z"); // the 18th in Berlin

  @ParameterizedTest
  @CsvSource({
    "2026-12-17 14:03:07, 2026-12-17T13:03:07Z",
    "2026-12-17T14:03:07, 2026-12-17T13:03:07Z",
    "2026-12-17 14:03, 2026-12-17T13:03:00Z",
    "2026-12-17T14:03:07Z, 2026-12-17T14:03:07Z",
    "2026-12-17 14:03:07.9+02:00, 2026-12-17T12:03:07Z",
    "00:10:05, 2026-12-17T23:10:05Z"
  })
  void aTimeIsReadAsPeopleWriteIt(String text, String expected) {
    assertThat(RestoreTime.parse(text, NOW, BERLIN)).contains(Instant.parse(expected));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "yesterday", "2026-12-17", "17.12.2026 14:03", "2026-02-30 10:00"})
  void anythingElseIsNoTime(String text) {
    assertThat(RestoreTime.parse(text, NOW, BERLIN)).isEmpty();
  }
}
