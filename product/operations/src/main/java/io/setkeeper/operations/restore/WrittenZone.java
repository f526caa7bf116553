package io.setkeeper.operations.restore;

import io.setkeeper.remote.Refusal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The reader of a time's zone. It never guesses: the wrong hour may be after the accident. Pure.
 */
final class WrittenZone {
  /** The abbreviations that have one meaning. CST, CDT, IST and PST have several. */
  private static final Map<String, List<String>> BY_OFFSET =
      Map.ofEntries(
          Map.entry("Z", List.of("Z", "UT", "UTC", "GMT", "WET")),
          Map.entry("+01", List.of("CET", "WEST", "BST", "WAT")),
          Map.entry("+02", List.of("CEST", "EET", "SAST", "CAT")),
          Map.entry("+03", List.of("EEST", "MSK", "EAT", "IDT")),
          Map.entry("+05", List.of("PKT")),
          Map.entry("+07", List.of("WIB")),
          Map.entry("+08", List.of("HKT", "SGT", "AWST")),
          Map.entry("+09", List.of("JST", "KST")),
          Map.entry("+09:30", List.of("ACST")),
          Map.entry("+10", List.of("AEST")),
          Map.entry("+10:30", List.of("ACDT")),
          Map.entry("+11", List.of("AEDT")),
          Map.entry("+12", List.of("NZST")),
          Map.entry("+13", List.of("NZDT")),
          Map.entry("-04", List.of("EDT")),
          Map.entry("-05", List.of("EST")),
          Map.entry("-06", List.of("MDT")),
          Map.entry("-07", List.of("MST", "PDT")),
          Map.entry("-08", List.of("AKDT")),
          Map.entry("-09", List.of("AKST")),
          Map.entry("-10", List.of("HST")));

  private static final DateTimeFormatter ABBREVIATION =
      DateTimeFormatter.ofPattern("zzz", Locale.US);
  private static final DateTimeFormatter EXACT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx");

  private WrittenZone() {}

  /**
   * The zone of a name such as {@code Europe/Berlin}, or of an abbreviation. One that this
   * machine's own zone uses in summer or in winter means what {@code date} means by it here.
   *
   * @throws Refusal if it is unknown or has several meanings
   */
  static ZoneId named(String name, ZoneId own, Instant now) {
    String upper = name.toUpperCase(Locale.ROOT);
    return Stream.of(
            ZoneId.getAvailableZoneIds().stream()
                .filter(id -> id.contains("/") && id.equalsIgnoreCase(name))
                .map(ZoneId::of),
            IntStream.range(0, 4)
                .mapToObj(quarter -> now.atZone(own).minusMonths(3L * quarter))
                .filter(at -> ABBREVIATION.format(at).equals(upper))
                .<ZoneId>map(ZonedDateTime::getOffset),
            BY_OFFSET.entrySet().stream()
                .filter(it -> it.getValue().contains(upper))
                .<ZoneId>map(it -> ZoneOffset.of(it.getKey())))
        .flatMap(found -> found)
        .findFirst()
        .orElseThrow(
            () ->
                new Refusal(
                    "The time zone '%s' is unknown or ambiguous".formatted(name),
                    "Use a UTC offset or a region instead, such as +08:00 or America/Chicago"));
  }

  /**
   * The moment at which the clocks of a zone show a time.
   *
   * @throws Refusal if they show it twice or never
   */
  static Instant instant(LocalDateTime time, ZoneId zone) {
    ZoneOffsetTransition change = zone.getRules().getTransition(time);
    if (change == null) {
      return time.atZone(zone).toInstant();
    }
    throw new Refusal(
        (change.isGap()
                ? "%s %s does not exist in %s: the clocks were put forward"
                : "%s %s occurs twice in %s: the clocks were put back")
            .formatted(time.toLocalDate(), DateTimeFormatter.ISO_LOCAL_TIME.format(time), zone),
        "Add the offset: '%s' by the clocks before the change, or '%s' by those after it"
            .formatted(
                EXACT.format(time.atOffset(change.getOffsetBefore())),
                EXACT.format(time.atOffset(change.getOffsetAfter()))));
  }
}
