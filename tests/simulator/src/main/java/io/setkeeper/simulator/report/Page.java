package io.setkeeper.simulator.report;

import io.setkeeper.simulator.trace.Trace;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The self-contained HTML page of a run. It needs no network, no script and no other file. Each
 * minute has its own drawing, so that everything is legible at 1280 pixels.
 */
public final class Page {
  private static final long PIECE = 60_000;

  private Page() {}

  /** Draws the page. */
  public static String draw(Heading heading, List<Trace.Event> events) {
    long last = events.isEmpty() ? 0 : events.getLast().at();
    long end = Math.max(1, Math.max(heading.end(), last));
    Timeline timeline = Timeline.of(events, end);
    StringBuilder html = new StringBuilder();
    html.append(
        """
        <!doctype html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <title>%1$s</title>
        <style>
        %2$s</style>
        <h1>%1$s</h1>
        <ul class="facts %3$s">
        %4$s</ul>
        """
            .formatted(
                Svg.escape(heading.title()),
                resource("page.css"),
                heading.good() ? "good" : "bad",
                items(heading.facts())));
    html.append(violations(timeline));
    html.append(resource("legend.html"));
    html.append("<h2>The whole run</h2>\n").append(Overview.draw(timeline, PIECE));
    for (long from = 0; from < end; from += PIECE) {
      html.append("<h2 id=\"%s\">Minute %d</h2>\n".formatted(anchor(from), from / PIECE + 1));
      html.append(Minute.draw(timeline, new Scale(from, from + PIECE)));
    }
    html.append("<h2 id=\"configs\">Configs</h2>\n").append(Lists.configs(timeline));
    html.append("<h2 id=\"all\">All events</h2>\n").append(Lists.all(timeline));
    return html.append("</html>\n").toString();
  }

  /** Returns the anchor of a minute's drawing. */
  static String anchor(long from) {
    return "m" + from / PIECE;
  }

  private static String items(List<String> facts) {
    return facts.stream()
        .map(fact -> "<li>" + Svg.escape(fact) + "\n")
        .collect(Collectors.joining());
  }

  private static String violations(Timeline timeline) {
    return timeline
        .all(Trace.Kind.VIOLATION)
        .map(moment ->
            "<p class=\"banner\"><a href=\"#%s\">✖ %s: %s</a>\n"
                .formatted(moment.anchor(), moment.time(), Svg.escape(moment.event().text())))
        .collect(Collectors.joining());
  }

  private static String resource(String name) {
    try (InputStream in = Objects.requireNonNull(Page.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The HTML tables and lists of a run, with an anchor for each symbol of the drawings. */
  private static final class Lists {

    /** Returns the table of the configs that were written. */
    static String configs(Timeline timeline) {
      String rows =
          timeline
              .all(Trace.Kind.CONFIG)
              .map(moment ->
                  "<tr><td><a href=\"#%s\">%s</a><td>%s<td>%s\n"
                      .formatted(
                          moment.anchor(),
                          moment.time(),
                          Svg.escape(moment.pod()),
                          Svg.escape(moment.event().text())))
              .collect(Collectors.joining());
      return "<table><tr><th>Time<th>Written by<th>Config\n" + rows + "</table>\n";
    }

    /** Returns the list of all events. The reader can hide kinds of events, without a script. */
    static String all(Timeline timeline) {
      StringBuilder html = new StringBuilder("<div class=\"all\">\n<p class=\"filter\">Show: ");
      for (Trace.Kind kind : Trace.Kind.values()) {
        if (timeline.moments().stream().anyMatch(moment -> moment.is(kind))) {
          html.append(
              "<label><input type=\"checkbox\" class=\"show-%1$s\" checked> %2$s</label>\n"
                  .formatted(kind.name(), Svg.escape(name(kind))));
        }
      }
      html.append("</p>\n<ol>\n");
      timeline.moments().forEach(moment -> html.append(row(moment)));
      return html.append("</ol>\n</div>\n").toString();
    }

    private static String name(Trace.Kind kind) {
      return switch (kind) {
        case FAULT -> "faults";
        case ORDER -> "user changes";
        case POD -> "pods";
        case STATE -> "states";
        case ELECTION -> "elections";
        case CONFIG -> "configs";
        case INSTALLED -> "installed configs";
        case DECISION -> "decisions";
        case OUTCOME -> "outcomes";
        case LOST -> "lost messages";
        case WRITE -> "data";
        case VIOLATION -> "violations";
      };
    }

    private static String row(Moment moment) {
      return "<li id=\"%s\" class=\"%s\"><time>%s</time><b>%s</b><span>%s</span>\n"
          .formatted(
              moment.anchor(),
              moment.event().kind(),
              moment.time(),
              Svg.escape(moment.event().lane().replace('/', ' ')),
              text(moment));
    }

    private static String text(Moment moment) {
      if (!moment.is(Trace.Kind.DECISION)) {
        return Svg.escape(moment.event().text());
      }
      DecisionText said = DecisionText.of(moment);
      return "<i class=\"kind %s\">%s</i> %s<small>%s</small>"
          .formatted(said.kind(), said.kind(), Svg.escape(said.what()), Svg.escape(said.because()));
    }
  }
}
