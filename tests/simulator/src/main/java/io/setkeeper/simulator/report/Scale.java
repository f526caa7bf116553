package io.setkeeper.simulator.report;

/**
 * The scale of a drawing, from moments to horizontal positions.
 *
 * @param from the moment at the left edge of the lanes, in milliseconds
 * @param to the moment at their right edge
 */
record Scale(long from, long to) {
  /** The drawing's width. */
  static final double WIDTH = 1240;

  /** The left edge of the lanes, to the right of their names. */
  static final double LEFT = 76;

  private static final double RIGHT = WIDTH - 8;

  /** The approximate width of a character in the smaller text. */
  private static final double CHARACTER = 5.9;

  private static final double CAPITAL = 7.4;

  /** Returns the position of a moment, or the nearest edge if it is outside. */
  double x(long at) {
    double share = (double) (at - from) / (to - from);
    return LEFT + Math.clamp(share, 0, 1) * (RIGHT - LEFT);
  }

  double width(long begin, long end) {
    return x(end) - x(begin);
  }

  /** Returns the approximate width of a text. */
  static double widthOf(String text) {
    return text.length() * CHARACTER;
  }

  /**
   * Returns as much of a text in capitals as fits, or nothing if fewer than three characters fit.
   */
  static String fitted(String text, double width) {
    int room = (int) (width / CAPITAL);
    if (room >= text.length()) {
      return text;
    }
    return room < 3 ? "" : text.substring(0, room - 1) + "…";
  }

  static double right() {
    return RIGHT;
  }
}
