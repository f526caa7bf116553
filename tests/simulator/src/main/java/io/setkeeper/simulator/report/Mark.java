package io.setkeeper.simulator.report;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The symbol for an event, above the state of its member.
 *
 * @param type the CSS class; empty if the event has no symbol
 */
record Mark(String type, String label) {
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
