package io.setkeeper.status.history;

import io.setkeeper.history.LaneState;
import io.setkeeper.history.Mark;
import io.setkeeper.system.Columns;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The text of {@code history}: what happened, the oldest first, and then the lanes. Pure. */
public record HistoryText(SetHistory history, ZoneId zone) {
  private static final String DAY_AND_TIME = "yyyy-MM-dd HH:mm:ss";

  private record Entry(Instant at, boolean warning, String member, String text) {}

  /** The lines, without line ends. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (!history.lanes().isEmpty() || !history.marks().isEmpty()) {
      lines.add(
          "History of %s/%s, times in %s"
              .formatted(history.namespace(), history.statefulSet(), zone));
      lines.addAll(eventLines());
      lines.addAll(chart());
    }
    lines.addAll(history.notes());
    return lines;
  }

  private List<String> eventLines() {
    List<Entry> entries = entries();
    if (entries.isEmpty()) {
      return List.of("", "Nothing has happened since " + time(history.from(), DAY_AND_TIME) + ".");
    }
    int width = entries.stream().mapToInt(it -> it.member().length()).max().orElse(0);
    List<String> lines = new ArrayList<>();
    String lastDay = "";
    for (Entry entry : entries) {
      String day = time(entry.at(), "EEEE, yyyy-MM-dd");
      if (!day.equals(lastDay)) {
        lines.addAll(List.of("", day));
        lastDay = day;
      }
      lines.add(
          "%s %s %s  %s"
              .formatted(
                  time(entry.at(), "HH:mm:ss"),
                  entry.warning() ? "!" : " ",
                  entry.member() + " ".repeat(width - entry.member().length()),
                  entry.text()));
    }
    return List.copyOf(lines);
  }

  private List<Entry> entries() {
    List<Entry> entries = new ArrayList<>();
    for (SetHistory.Period period : history.withoutPrimary()) {
      entries.add(new Entry(period.from(), true, "", outage(history, period)));
    }
    for (SetHistory.MemberLane lane : history.lanes()) {
      lane.periods().stream()
          .filter(it -> !isInSeries(lane.member(), it))
          .forEach(it ->
              words(it.state())
                  .ifPresent(what ->
                      entries.add(
                          new Entry(it.from(), false, lane.member(), what + length(history, it)))));
    }
    history
        .marks()
        .forEach(it -> entries.add(new Entry(it.at(), it.warning(), it.member(), text(it))));
    entries.sort(Comparator.comparing(Entry::at));
    return entries;
  }

  /** A crash loop has one line, and none for each of its absences. */
  private boolean isInSeries(String member, SetHistory.Period period) {
    return history.marks().stream()
        .anyMatch(it ->
            it.kind() == Mark.Kind.MONGOD_END
                && it.member().equals(member)
                && it.at().isBefore(period.from())
                && it.last().isAfter(period.to()));
  }

  private static Optional<String> words(LaneState state) {
    return switch (state) {
      case AWAY -> Optional.of("Unavailable");
      case SYNCING -> Optional.of("Syncing");
      case UNSTABLE -> Optional.of("Intermittent");
      case UNKNOWN -> Optional.of("Not known");
      case PRIMARY, SECONDARY, ARBITER, ABSENT -> Optional.empty();
    };
  }

  private String text(Mark mark) {
    return mark.what()
        + (mark.why().isEmpty() ? "" : ": " + mark.why())
        + (mark.count() > 1
            ? " (%d times, until %s)".formatted(mark.count(), time(mark.last(), DAY_AND_TIME))
            : "");
  }

  /** The words for a time without a primary. */
  static String outage(SetHistory history, SetHistory.Period period) {
    String what =
        period.state() == LaneState.AWAY
            ? "No primary"
            : "The primary was intermittently unavailable";
    return what + length(history, period);
  }

  private static String length(SetHistory history, SetHistory.Period period) {
    return " for "
        + length(Duration.between(period.from(), period.to()))
        + (period.to().equals(history.to()) ? " so far" : "");
  }

  private static String length(Duration time) {
    if (time.toHours() > 0) {
      return "%d h %d min".formatted(time.toHours(), time.toMinutesPart());
    }
    if (time.toMinutes() > 0) {
      return "%d min %d s".formatted(time.toMinutes(), time.toSecondsPart());
    }
    return time.toSeconds() > 0 ? time.toSeconds() + " s" : "less than 1 s";
  }

  private List<String> chart() {
    if (history.lanes().isEmpty()) {
      return List.of();
    }
    List<List<String>> rows = new ArrayList<>();
    String gap = " ".repeat(LaneChart.WIDTH - 2 * DAY_AND_TIME.length());
    rows.add(List.of("", "", ""));
    rows.add(
        List.of(
            "", time(history.from(), DAY_AND_TIME) + gap + time(history.to(), DAY_AND_TIME), ""));
    for (SetHistory.MemberLane lane : history.lanes()) {
      SetHistory.Period last = lane.periods().getLast();
      rows.add(
          List.of(
              lane.member(),
              LaneChart.line(history, lane.periods()),
              last.to().equals(history.to()) ? last.state().label() : "removed"));
    }
    rows.add(List.of("", LaneChart.legend(history), ""));
    return Columns.aligned(rows);
  }

  private String time(Instant time, String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time.atZone(zone));
  }

  /** The lanes of a history as lines of characters. Pure. */
  private static final class LaneChart {
    static final int WIDTH = 60;

    /**
     * A character shows the first of these that occurs in its time, so no short absence is hidden.
     */
    private static final List<LaneState> RANK =
        List.of(
            LaneState.UNSTABLE,
            LaneState.AWAY,
            LaneState.SYNCING,
            LaneState.UNKNOWN,
            LaneState.PRIMARY,
            LaneState.SECONDARY,
            LaneState.ARBITER);

    private LaneChart() {}

    static String line(SetHistory history, List<SetHistory.Period> periods) {
      Duration whole = Duration.between(history.from(), history.to());
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < WIDTH; i++) {
        Instant from = history.from().plus(whole.multipliedBy(i).dividedBy(WIDTH));
        Instant to = history.from().plus(whole.multipliedBy(i + 1L).dividedBy(WIDTH));
        line.append(
            sign(
                periods.stream()
                    .filter(it -> it.from().isBefore(to) && it.to().isAfter(from))
                    .map(SetHistory.Period::state)
                    .min(Comparator.comparingInt(RANK::indexOf))
                    .orElse(LaneState.ABSENT)));
      }
      return line.toString();
    }

    /** The meaning of the characters that the lanes have. */
    static String legend(SetHistory history) {
      return history.lanes().stream()
          .flatMap(lane -> lane.periods().stream())
          .map(SetHistory.Period::state)
          .distinct()
          .sorted()
          .map(state ->
              sign(state) + " " + (state == LaneState.AWAY ? "unavailable" : state.label()))
          .collect(Collectors.joining("   "));
    }

    private static char sign(LaneState state) {
      return switch (state) {
        case PRIMARY -> '#';
        case SECONDARY -> '-';
        case ARBITER -> '.';
        case SYNCING -> '~';
        case AWAY -> 'x';
        case UNSTABLE -> '!';
        case UNKNOWN -> '?';
        case ABSENT -> ' ';
      };
    }
  }
}
