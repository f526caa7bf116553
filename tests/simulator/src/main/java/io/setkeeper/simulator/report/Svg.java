package io.setkeeper.simulator.report;

import java.util.Locale;

/**
 * A writer for SVG. Coordinates are in the drawing's own units, which are pixels unless the drawing
 * is scaled.
 */
final class Svg {
  private final StringBuilder out = new StringBuilder();

  /** Returns a text with HTML and SVG characters escaped. */
  static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  /** Adds a rectangle. */
  Svg rect(String type, double x, double y, double width, double height, String title) {
    String tag = "<rect class=\"%s\" x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\"%s";
    return append(tag, type, x, y, width, height, ended("rect", title));
  }

  Svg line(String type, double x1, double y1, double x2, double y2) {
    String tag = "<line class=\"%s\" x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\"/>";
    return append(tag, type, x1, y1, x2, y2);
  }

  Svg circle(String type, double x, double y, double radius, String title) {
    String tag = "<circle class=\"%s\" cx=\"%.1f\" cy=\"%.1f\" r=\"%.1f\"%s";
    return append(tag, type, x, y, radius, ended("circle", title));
  }

  Svg text(String type, double x, double y, String text, String title) {
    String tag = "<text class=\"%s\" x=\"%.1f\" y=\"%.1f\">%s%s</text>";
    return append(tag, type, x, y, escape(text), title(title));
  }

  /** Starts a link to an anchor of the page. */
  Svg link(String anchor) {
    out.append("<a href=\"#").append(anchor).append("\">");
    return this;
  }

  Svg endLink() {
    out.append("</a>");
    return this;
  }

  Svg add(Svg other) {
    out.append(other.out);
    return this;
  }

  /** Returns the complete drawing, as wide as its container. */
  String drawing(double width, double height, String label) {
    return String.format(
            Locale.ROOT,
            "<svg viewBox=\"0 0 %.0f %.0f\" role=\"img\" aria-label=\"%s\">",
            width,
            height,
            escape(label))
        + out
        + "</svg>\n";
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  private Svg append(String format, Object... values) {
    out.append(String.format(Locale.ROOT, format, values));
    return this;
  }

  private static String ended(String element, String title) {
    return title.isEmpty() ? "/>" : ">" + title(title) + "</" + element + ">";
  }

  private static String title(String title) {
    return title.isEmpty() ? "" : "<title>" + escape(title) + "</title>";
  }
}
