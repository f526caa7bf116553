package io.setkeeper.simulator.report;

import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The detailed drawing of one minute: faults, the API server, and a lane for each pod. */
final class Minute {
  private static final double AXIS = 20;
  private static final double LOST = 22;
  private static final long TICK = 5_000;

  private final Timeline timeline;
  private final Scale scale;
  private final Svg back = new Svg();
  private final Svg front = new Svg();
  private double y = AXIS;

  private Minute(Timeline timeline, Scale scale) {
    this.timeline = timeline;
    this.scale = scale;
  }

  static String draw(Timeline timeline, Scale scale) {
    Minute minute = new Minute(timeline, scale);
    minute.band("faults", "fault", TimeSpan.between(timeline.faults(), scale.from(), scale.to()));
    minute.band("API server", "order", minute.orders());
    minute.lost();
    for (String pod : timeline.pods(scale.from(), scale.to())) {
      minute.y += 6;
      minute.front.add(PodLane.draw(timeline, pod, scale, minute.y));
      minute.y += PodLane.HEIGHT - 6;
    }
    minute.shade();
    minute.axis();
    minute.violations();
    return minute
        .back
        .add(minute.front)
        .drawing(
            Scale.WIDTH,
            minute.y,
            "From %s to %s".formatted(Moment.time(scale.from()), Moment.time(scale.to())));
  }

  private void band(String name, String type, List<TimeSpan> spans) {
    if (spans.isEmpty()) {
      return;
    }
    y += 4;
    Band band = new Band(scale, type, y);
    spans.forEach(band::add);
    front.text("name", 2, y + 11, name, "").add(band.svg());
    y += band.height();
  }

  /** Returns the user changes and the changes of the state ConfigMap. */
  private List<TimeSpan> orders() {
    return timeline
        .in("api", scale.from(), scale.to())
        .map(moment ->
            new TimeSpan(
                moment.event().at(), moment.event().at(), shortened(moment), moment.number()))
        .toList();
  }

  /**
   * Returns a short label. The text of a Java record is too long for a label; the list has the full
   * text.
   */
  private static String shortened(Moment moment) {
    String text = moment.event().text();
    int bracket = text.indexOf('[');
    if (bracket > 0 && !text.startsWith("the record")) {
      // "settings of mongo-1: MemberSpec[...]"
      return text.substring(0, text.lastIndexOf(' ', bracket)).replaceFirst(":$", "");
    }
    return bracket > 0 ? text.substring(0, bracket) : text;
  }

  private void lost() {
    List<LostMessages> seconds = LostMessages.bySecond(timeline.lost(), scale.from(), scale.to());
    if (seconds.isEmpty()) {
      return;
    }
    y += 4;
    int most = seconds.stream().mapToInt(LostMessages::count).max().orElse(1);
    front.text("name", 2, y + 12, "lost", "Messages lost on the way");
    for (LostMessages second : seconds) {
      double height = Math.max(2, (LOST - 6) * second.count() / most);
      front.rect(
          "lost",
          scale.x(second.at()),
          y + LOST - 4 - height,
          Math.max(1, scale.width(second.at(), second.at() + 1_000) - 1),
          height,
          Moment.time(second.at()) + ": " + second.words());
    }
    y += LOST;
  }

  /** Shades the duration of each fault in the background. */
  private void shade() {
    for (TimeSpan fault : TimeSpan.between(timeline.faults(), scale.from(), scale.to())) {
      double width = scale.width(fault.from(), fault.to());
      if (width > 0) {
        back.rect("shade", scale.x(fault.from()), AXIS, width, y - AXIS, "");
      }
    }
  }

  private void axis() {
    for (long tick = scale.from(); tick <= scale.to(); tick += TICK) {
      double x = scale.x(tick);
      back.line(tick % 60_000 == 0 ? "grid minute" : "grid", x, AXIS - 4, x, y);
      String label = "%d:%02d".formatted(tick / 60_000, tick / 1_000 % 60);
      back.text(tick == scale.to() ? "time last" : "time", x, 11, label, "");
    }
  }

  private void violations() {
    timeline
        .between(scale.from(), scale.to() + 1)
        .filter(moment -> moment.is(Trace.Kind.VIOLATION))
        .forEach(moment -> {
          double x = scale.x(moment.event().at());
          String text = "✖ violation: " + moment.event().text();
          front
              .link(moment.anchor())
              .rect("violation", x - 1.5, 0, 3, y, text)
              .text(
                  x > Scale.WIDTH / 2 ? "violated last" : "violated",
                  x > Scale.WIDTH / 2 ? x - 5 : x + 5,
                  AXIS + 3,
                  Scale.fitted(text, Scale.WIDTH / 2),
                  text)
              .endLink();
        });
  }

  /**
   * The messages that were lost within one second.
   *
   * @param at the start of the second
   * @param ways the number of messages by source and destination
   */
  record LostMessages(long at, Map<String, Integer> ways) {
    private static final long SECOND = 1_000;

    /** Groups the lost messages between two moments by second. */
    static List<LostMessages> bySecond(List<Trace.Event> lost, long begin, long end) {
      Map<Long, Map<String, Integer>> seconds = new TreeMap<>();
      for (Trace.Event event : lost) {
        if (event.at() >= begin && event.at() < end) {
          seconds
              .computeIfAbsent(event.at() / SECOND * SECOND, second -> new TreeMap<>())
              .merge(event.text(), 1, Integer::sum);
        }
      }
      return seconds.entrySet().stream()
          .map(e -> new LostMessages(e.getKey(), e.getValue()))
          .toList();
    }

    int count() {
      return ways.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns the text that lists all of them. */
    String words() {
      return "%d messages lost%n".formatted(count())
          + ways.entrySet().stream()
              .map(way -> way.getValue() + " × " + way.getKey())
              .collect(Collectors.joining("\n"));
    }
  }

  /**
   * A band of labelled time spans. It has as many rows as are needed so that no label covers
   * another.
   */
  private static final class Band {
    private static final double ROW = 16;
    private static final double GAP = 4;

    private final Scale scale;
    private final String type;
    private final List<Double> rows = new ArrayList<>();
    private final Svg svg = new Svg();
    private final double top;

    /**
     * Creates an empty band.
     *
     * @param type the CSS class of the boxes
     */
    Band(Scale scale, String type, double top) {
      this.scale = scale;
      this.type = type;
      this.top = top;
    }

    /** Adds a time span. It must not begin before the previous one. */
    void add(TimeSpan span) {
      double x = scale.x(span.from());
      double width = Math.max(3, scale.width(span.from(), span.to()));
      double label = Scale.widthOf(span.what()) + 6;
      // At the right edge, the label is left of its box.
      boolean inside = x + Math.max(width, label) <= Scale.right() || label <= width;
      double begin = inside ? x : x - label;
      int row = row(begin, inside ? x + Math.max(width, label) + GAP : x + width + GAP);
      double y = top + row * ROW;
      String title = title(span);
      svg.link(Moment.anchor(span.cause()))
          .rect(type, x, y, width, ROW - 3, title)
          .text(
              inside ? "label" : "label last",
              inside ? x + 5 : x - 3,
              y + ROW - 6,
              span.what(),
              title)
          .endLink();
    }

    private static String title(TimeSpan span) {
      return span.to() > span.from()
          ? "%s to %s: %s".formatted(Moment.time(span.from()), Moment.time(span.to()), span.what())
          : Moment.time(span.from()) + ": " + span.what();
    }

    private int row(double begin, double end) {
      for (int i = 0; i < rows.size(); i++) {
        if (rows.get(i) <= begin) {
          rows.set(i, end);
          return i;
        }
      }
      rows.add(end);
      return rows.size() - 1;
    }

    double height() {
      return rows.size() * ROW;
    }

    Svg svg() {
      return svg;
    }
  }
}
