package io.setkeeper.restore.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.report.ReportText;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreTimeTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final Instant NOW = Instant.parse("2026-12-17T23:30:00Z"); // the 18th in Berlin

  private static RestoreTarget second(String iso) {
    return new RestoreTarget.Second(Instant.parse(iso));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-12-17 14:03:07",
        "2026-12-17T14:03:07",
        "2026-12-17T13:03:07Z",
        "2026-12-17 15:03:07.9+02:00",
        "17 December 2026 14:03:07",
        "yesterday 14:03:07",
        "today 13:03:07 UTC",
        "17 December 2026 18:33:07 UTC+5:30",
        "2026-12-17 13:03:07 UTC",
        "2026-12-17 15:03:07 +0200",
        "2026-12-17 15:03:07+0200",
        "2026-12-17 08:03:07 America/New_York",
        "Thu Dec 17 14:03:07 CET 2026",
        "Thu Dec 17 02:03:07 PM CET 2026",
        "Thu 17 Dec 2026 08:03:07 AM EST",
        "Thu 17 Dec 10:03:07 -03 2026",
        "Thu, 17 Dec 2026 14:03:07 +0100",
        "2026年 12月 17日 星期四 14:03:07 CET",
        "@1797512587",
        "2026-12-17T13:03:07,123456789+00:00",
        "{\"$date\":\"2026-12-17T13:03:07.123+00:00\"}",
        "ISODate('2026-12-17T13:03:07.123Z')",
        "2026-12-17 13:03:07.123456789 +0000 UTC",
        "I1217 14:03:07.123456",
        "2026/12/17 14:03:07",
        "Dec 17 14:03:07",
        "Thu Dec 17 2026 14:03:07 GMT+0100 (Central European Standard Time)"
      })
  void aTimeIsReadAsPeopleAndProgramsWriteIt(String text) {
    assertThat(RestoreTime.target(text, NOW, BERLIN)).isEqualTo(second("2026-12-17T13:03:07Z"));
  }

  @ParameterizedTest
  @CsvSource({
    "00:10:05, 2026-12-17T23:10:05Z",
    "2026-12-17 14:03, 2026-12-17T13:03:00Z",
    "Tue Dec  1 12:00:05 AM UTC 2026, 2026-12-01T00:00:05Z",
    "1 May 2026 10:00:00, 2026-05-01T08:00:00Z",
    "Dec 31 10:00:00, 2025-12-31T09:00:00Z",
    "2026-10-25 02:30:00 CEST, 2026-10-25T00:30:00Z"
  })
  void whatATimeLeavesOutIsFilledIn(String text, String expected) {
    assertThat(RestoreTime.target(text, NOW, BERLIN)).isEqualTo(second(expected));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"UTC", "Europe/Berlin", "Asia/Kolkata", "America/St_Johns", "Pacific/Kiritimati"})
  void aTimeFromOurOwnMessagesMeansTheSameOnEveryMachine(String zone) {
    for (Instant at : List.of(NOW.minusSeconds(5), Instant.parse("2026-10-25T00:30:00Z"))) {
      String written = new ReportText(NOW, ZoneId.of(zone)).words(at);

      assertThat(RestoreTime.target(written, NOW, BERLIN)).isEqualTo(new RestoreTarget.Second(at));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Asia/Shanghai, CST, 06:00",
    "America/Chicago, CST, 20:00",
    "Asia/Kolkata, IST, 08:30",
    "America/Los_Angeles, PST, 22:00"
  })
  void anAbbreviationWithSeveralMeaningsCountsOnlyWhereItIsTheMachinesOwn(
      String zone, String name, String utc) {
    String text = "2026-12-17 14:00:00 " + name;

    assertThat(RestoreTime.target(text, NOW, ZoneId.of(zone)))
        .isEqualTo(second("2026-12-17T%s:00Z".formatted(utc)));
    assertThatThrownBy(() -> RestoreTime.target(text, NOW, BERLIN))
        .hasMessageContainingAll("'" + name + "'", "ambiguous", "+08:00");
  }

  @ParameterizedTest
  @CsvSource({"2026-10-25 02:30:00, occurs twice", "2026-03-29 02:30:00, does not exist"})
  void aTimeAtWhichTheClocksChangeNeedsItsOffset(String text, String why) {
    assertThatThrownBy(() -> RestoreTime.target(text, NOW, BERLIN))
        .hasMessageContainingAll(why, text + " +01:00", text + " +02:00");
  }

  @Test
  void latestIsNoSecond() {
    assertThat(RestoreTime.target("latest", NOW, BERLIN)).isEqualTo(new RestoreTarget.Latest());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "yesterday",
        "2026-12-17",
        "17.12.2026 14:03",
        "01/02/2026 14:03",
        "2026-02-30 10:00",
        "Mon Dec 17 14:03:07 2026",
        "13:00 PM",
        "114:03:07",
        "24:00",
        "10:00 +25"
      })
  void anythingElseIsNoTime(String text) {
    assertThatThrownBy(() -> RestoreTime.target(text, NOW, BERLIN))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("is not a time");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'until':{'$date':'2026-12-17T15:00:00.000Z'}",
        "'remote':'10.0.0.1:27017','ms':3"
      })
  void aLineOfMongodsLogMeansItsOwnTime(String attributes) {
    String line =
        "{'t':{'$date':'2026-12-17T13:03:07.123+00:00'},'s':'I',  'msg':'Slow query','attr':{%s}}"
            .formatted(attributes)
            .replace('\'', '"');

    assertThat(RestoreTime.target(line, NOW, BERLIN)).isEqualTo(second("2026-12-17T13:03:07Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{from: ISODate('2026-12-17T13:03:07Z'), to: ISODate('2026-12-17T15:00:00Z')}",
        "2026-12-17 13:03:07 dropped what expired at '2026-12-17 15:00'",
        "{\"t\":{\"$date\":\"2026-12-17T13:03:07Z\"}}\n{\"t\":{\"$date\":\"2026-12-17T15:00:00Z\"}}"
      })
  void otherTextWithSeveralTimesIsRefused(String text) {
    assertThatThrownBy(() -> RestoreTime.target(text, NOW, BERLIN))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("has several times");
  }

  @Test
  void aTargetBeforeAnEntryIsReadAsItIsPrinted() {
    RestoreTarget target =
        RestoreTime.target(" before:1797516187, 12", Instant.EPOCH, ZoneOffset.UTC);

    assertThat(target).isEqualTo(new RestoreTarget.Before(new Limit(1797516187, 11)));
    assertThat(target.argument()).isEqualTo("before:1797516187,12");
  }

  @Test
  void aTimestampThatNoEntryCanHaveIsRefused() {
    for (String text :
        List.of("before:5", "before:5,0", "before:5,4294967296", "before 14:03:07")) {
      assertThatThrownBy(() -> RestoreTime.target(text, Instant.EPOCH, ZoneOffset.UTC))
          .hasMessageContaining("is not the timestamp of an oplog entry");
    }
  }
}
