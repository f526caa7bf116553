package io.setkeeper.restore.common;

import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.log.EventId;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The reader of the second to which a user wants to restore. It takes times as Setkeeper's
 * messages, {@code date} and logs write them. Pure.
 */
public final class RestoreTime {
  private static final Pattern EPOCH = Pattern.compile("@(\\d{1,11})(?:\\.\\d+)?");

  /** The time of a line in mongod's log. Its attributes may have other times. */
  private static final Pattern LOGGED =
      Pattern.compile("\"t\" ?: ?\\{ ?\"\\$date\" ?: ?\"([^\"]+)\"");

  /** A time of day or since 1970, but neither an offset nor a port. */
  private static final Pattern ANY_TIME =
      Pattern.compile("(?<![\\d:+-])\\d{1,2}:\\d{2}(?!\\d)|@\\d{9,}");

  /** A time in JSON, in the output of mongosh, or in quotes. */
  private static final Pattern QUOTED = Pattern.compile(".*['\"]([^'\"]+)['\"][)}, ]*");

  /** The time of day and its zone, between the parts of the date. */
  private static final Pattern TIME =
      Pattern.compile(
          "(?<before>.*?(?: |(?<=\\d)T)|)"
              + "(?<hour>\\d{1,2}):(?<minute>\\d{2})(?::(?<second>\\d{2})(?:[.,]\\d+)?)?"
              + "(?: ?(?<half>[AP]M)\\b)?"
              + "(?: ?(?:UTC|GMT)?(?<offset>[+-]\\d{1,2}(?::?\\d{2})?)(?: [A-Z]+| \\(.*\\)|\\[.*])?"
              + "| ?(?<name>[A-Z]+(?:/[-\\w/]+)?))?"
              + "(?<after> \\d{4}|)",
          Pattern.CASE_INSENSITIVE);

  private RestoreTime() {}

  /**
   * Reads a time, {@code before:SECONDS,INCREMENT}, {@code latest} or the name of an event. The
   * first two may end with {@code /ID}, which names a replica set. A fraction of a second does not
   * count.
   *
   * @param zone this machine's, for a time that names none
   * @throws CommandException if the text is none of these, or could mean two seconds
   */
  public static RestoreTarget target(String text, Instant now, ZoneId zone) {
    String whole = text.strip();
    Optional<EventId> event = EventId.parse(whole);
    if (event.isPresent()) {
      return new RestoreTarget.Before(event.get().event().before());
    }
    String time = Limit.withoutSet(whole);
    if (time.equals(whole)) {
      return withoutSet(text, now, zone);
    }
    return new RestoreTarget.Before(
        withoutSet(time, now, zone)
            .bound()
            .orElseThrow(() ->
                new CommandException(
                    "'latest' can't be combined with the ID of a replica set",
                    "Specify a time of that replica set. To see them: setkeeper backup list"))
            .withSetOf(whole));
  }

  private static RestoreTarget withoutSet(String text, Instant now, ZoneId zone) {
    String plain = text.replaceAll("[\\h\\v]+", " ").strip();
    if (plain.equalsIgnoreCase("latest")) {
      return new RestoreTarget.Latest();
    }
    if (plain.toLowerCase(Locale.ROOT).startsWith("before")) {
      return new RestoreTarget.Before(
          Limit.parseBefore(plain)
              .orElseThrow(() ->
                  new CommandException(
                      "'%s' is not the timestamp of an oplog entry".formatted(text),
                      "Write it as before:1797516187,12, or use an event that setkeeper backup log prints")));
    }
    try {
      return new RestoreTarget.Second(second(timeIn(plain), now, zone));
    } catch (DateTimeException e) {
      throw new CommandException(
          "'%s' is not a time".formatted(text),
          "Write it as '2026-12-17 14:03:07', as 14:03:07 for today, or as latest");
    }
  }

  private static String timeIn(String text) {
    List<String> logged = LOGGED.matcher(text).results().map(it -> it.group(1)).distinct().toList();
    if (logged.size() == 1) {
      return logged.getFirst();
    }
    if (ANY_TIME.matcher(text).results().count() > 1) {
      throw new CommandException(
          "'%s' has several times".formatted(text), "Name only one, such as '2026-12-17 14:03:07'");
    }
    Matcher quoted = QUOTED.matcher(text);
    return quoted.matches() ? quoted.group(1) : text;
  }

  private static Instant second(String text, Instant now, ZoneId own) {
    Matcher epoch = EPOCH.matcher(text);
    if (epoch.matches()) {
      return Instant.ofEpochSecond(Long.parseLong(epoch.group(1)));
    }
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      throw new DateTimeException("no time of day");
    }
    String day = time.group("before").replaceFirst("(?<=\\d)[Tt]$", "") + time.group("after");
    ZoneId zone =
        part(time, "offset")
            .<ZoneId>map(it -> ZoneOffset.of(it.replaceFirst("^(.)(\\d(:?\\d\\d)?)$", "$10$2")))
            .or(() -> part(time, "name").map(name -> Zones.named(name, own, now)))
            .orElse(own);
    LocalDate date = Days.read(day, now.atZone(zone).toLocalDate());
    return Zones.instant(date.atTime(timeOfDay(time)), zone);
  }

  private static LocalTime timeOfDay(Matcher time) {
    int hour = Integer.parseInt(time.group("hour"));
    Optional<String> half = part(time, "half");
    if (half.isPresent()) {
      hour =
          ChronoField.CLOCK_HOUR_OF_AMPM.checkValidIntValue(hour) % 12
              + (half.get().equalsIgnoreCase("PM") ? 12 : 0);
    }
    return LocalTime.of(
        hour,
        Integer.parseInt(time.group("minute")),
        Integer.parseInt(part(time, "second").orElse("0")));
  }

  private static Optional<String> part(Matcher time, String name) {
    return Optional.ofNullable(time.group(name));
  }

  /** The reader of a day. It takes no form in which day and month could be swapped. Pure. */
  private static final class Days {
    private static final List<String> FORMS =
        List.of(
            "uuuu-MM-dd",
            "uuuu/MM/dd",
            "[EEEE ][EEE ]d [MMMM][MMM] uuuu",
            "[EEEE ][EEE ][MMMM][MMM] d uuuu",
            "uuuu'年'[ ]M'月'[ ]d'日'");

    /**
     * Reads a day. Without a year, as in syslog or Kubernetes' {@code I1217}, it is the last such
     * day.
     *
     * @throws DateTimeException if the text is none
     */
    static LocalDate read(String text, LocalDate today) {
      String day = text.replaceAll("星期.|,", " ").replaceAll(" +", " ").strip();
      if (day.isEmpty() || day.equalsIgnoreCase("today")) {
        return today;
      }
      if (day.equalsIgnoreCase("yesterday")) {
        return today.minusDays(1);
      }
      return Stream.concat(
              FORMS.stream().flatMap(form -> attempt(form, day)),
              Stream.of(today.getYear(), today.getYear() - 1)
                  .flatMap(year -> withoutYear(day, year))
                  .filter(it -> !it.isAfter(today.plusDays(1))))
          .findFirst()
          .orElseThrow(() -> new DateTimeException("no day"));
    }

    private static Stream<LocalDate> withoutYear(String day, int year) {
      return Stream.concat(
          attempt("MMM d uuuu", day + " " + year),
          day.matches("[IWEF]\\d{4}")
              ? attempt("MMdd uuuu", day.substring(1) + " " + year)
              : Stream.empty());
    }

    private static Stream<LocalDate> attempt(String form, String text) {
      try {
        return Stream.of(
            new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(form)
                .toFormatter(Locale.US)
                .withResolverStyle(ResolverStyle.STRICT)
                .parse(text, LocalDate::from));
      } catch (DateTimeException otherForm) {
        return Stream.empty();
      }
    }
  }

  /**
   * The reader of a time's zone. It never guesses: the wrong hour may be after the accident. Pure.
   */
  private static final class Zones {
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

    /**
     * The zone of a name such as {@code Europe/Berlin}, or of an abbreviation. One that this
     * machine's own zone uses in summer or in winter means what {@code date} means by it here.
     *
     * @throws CommandException if it is unknown or has several meanings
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
          .orElseThrow(() ->
              new CommandException(
                  "The time zone '%s' is unknown or ambiguous".formatted(name),
                  "Use a UTC offset or a region instead, such as +08:00 or America/Chicago"));
    }

    /**
     * The moment at which the clocks of a zone show a time.
     *
     * @throws CommandException if they show it twice or never
     */
    static Instant instant(LocalDateTime time, ZoneId zone) {
      ZoneOffsetTransition change = zone.getRules().getTransition(time);
      if (change == null) {
        return time.atZone(zone).toInstant();
      }
      throw new CommandException(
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
}
