package io.setkeeper.simulator.report;

import io.setkeeper.simulator.trace.Trace;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lane of a pod. Its member's state, elections and configs are above, and the decisions of its
 * sidecar are below.
 */
final class PodLane {
  private static final double MARKS = 13;
  private static final double BAR = 17;
  private static final double SIDECAR = 13;

  /** The largest distance between a symbol and its label, if the previous label takes the room. */
  private static final double FARTHEST = 80;

  /** The height of a lane, including the gap to the next one. */
  static final double HEIGHT = MARKS + BAR + SIDECAR + 7;

  private final Timeline timeline;
  private final String pod;
  private final Scale scale;
  private final double top;
  private final Svg svg = new Svg();

  private PodLane(Timeline timeline, String pod, Scale scale, double top) {
    this.timeline = timeline;
    this.pod = pod;
    this.scale = scale;
    this.top = top;
  }

  static Svg draw(Timeline timeline, String pod, Scale scale, double top) {
    PodLane lane = new PodLane(timeline, pod, scale, top);
    lane.names();
    lane.states();
    lane.sidecar();
    lane.marks();
    return lane.svg;
  }

  private void names() {
    svg.line("lane", 0, top - 3, Scale.right(), top - 3)
        .text("name", 2, top + MARKS + BAR - 4, pod, "")
        .text("small", 2, top + MARKS + BAR + SIDECAR - 2, "sidecar", "");
  }

  private void states() {
    List<TimeSpan> all = timeline.states().getOrDefault(pod, List.of());
    for (TimeSpan state : TimeSpan.between(all, scale.from(), scale.to())) {
      double x = scale.x(state.from());
      double width = scale.width(state.from(), state.to());
      String title =
          "%s: %s from %s to %s"
              .formatted(pod, state.what(), Moment.time(state.from()), Moment.time(state.to()));
      svg.link(Moment.anchor(state.cause()))
          .rect("state " + state.what(), x, top + MARKS, Math.max(1, width), BAR, title)
          .endLink();
      String label = Scale.fitted(state.what(), width - 6);
      if (!label.isEmpty()) {
        svg.text("in " + state.what(), x + 4, top + MARKS + BAR - 5, label, "");
      }
    }
  }

  private void sidecar() {
    double y = top + MARKS + BAR + SIDECAR / 2 + 1;
    svg.line("thread", Scale.LEFT, y, Scale.right(), y);
    timeline
        .in("sidecar/" + pod, scale.from(), scale.to())
        .filter(moment -> moment.is(Trace.Kind.DECISION))
        .forEach(moment ->
            svg.link(moment.anchor())
                .circle(
                    "decision " + DecisionText.of(moment).kind(),
                    scale.x(moment.event().at()),
                    y,
                    3.6,
                    moment.time() + " sidecar of " + pod + "\n" + moment.event().text())
                .endLink());
  }

  /**
   * Draws elections, configs and rollbacks. A label that would cover the previous one is left out.
   */
  private void marks() {
    double free = Scale.LEFT;
    List<Moment> marked =
        timeline
            .in("mongod/" + pod, scale.from(), scale.to())
            .filter(moment -> !Mark.of(moment).isEmpty())
            .toList();
    for (int i = 0; i < marked.size(); i++) {
      Moment moment = marked.get(i);
      double x = scale.x(moment.event().at());
      Mark mark = Mark.of(moment);
      String title = moment.time() + " " + pod + ": " + moment.event().text();
      double begin = Math.max(x + 3, free);
      double end = begin + Scale.widthOf(mark.label());
      boolean yields = mark.yields() && i + 1 < marked.size() && x(marked.get(i + 1)) < end;
      boolean labelled =
          begin - x < FARTHEST && end <= Scale.right() && !yields && !mark.label().isEmpty();
      // A tall tick would cross the previous label.
      double height = labelled && begin - x < 4 ? MARKS - 2 : 4;
      svg.link(moment.anchor())
          .rect("tick " + mark.type(), x, top + MARKS - height, 1.6, height, title);
      if (labelled) {
        svg.text("mark " + mark.type(), begin, top + MARKS - 3, mark.label(), title);
        free = end + 12;
      }
      svg.endLink();
    }
  }

  private double x(Moment moment) {
    return scale.x(moment.event().at());
  }

  /**
   * The symbol for an event, above the state of its member.
   *
   * @param type the CSS class; empty if the event has no symbol
   */
  private record Mark(String type, String label) {
    private static final Mark NONE = new Mark("", "");
    private static final Pattern VERSION = Pattern.compile("\\(term (-?\\d+), version (\\d+)\\)");

    static Mark of(Moment moment) {
      String text = moment.event().text();
      return switch (moment.event().kind()) {
        case ELECTION -> election(text);
        case CONFIG -> new Mark("config", "config " + version(text));
        case INSTALLED -> new Mark("installed", "");
        case WRITE -> text.contains("roll") ? new Mark("rollback", "↩ rollback") : NONE;
        case FAULT, ORDER, POD, STATE, DECISION, OUTCOME, LOST, VIOLATION -> NONE;
      };
    }

    private static Mark election(String text) {
      if (text.contains("is elected")) {
        return new Mark("elected", "★ term " + text.replaceAll("\\D", ""));
      }
      if (text.contains("steps down")) {
        return new Mark("down", "▼ steps down");
      }
      return new Mark("candidate", text.contains("runs for election") ? "▲" : "");
    }

    private static String version(String text) {
      Matcher matcher = VERSION.matcher(text);
      return matcher.find() ? matcher.group(1) + "/" + matcher.group(2) : "";
    }

    /**
     * Returns whether the next label may replace this one, because a candidate is usually elected a
     * moment later.
     */
    boolean yields() {
      return type.equals("candidate");
    }

    boolean isEmpty() {
      return type.isEmpty();
    }
  }
}
