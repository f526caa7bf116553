package io.setkeeper.manifests.text;

import java.util.Comparator;
import java.util.List;

/**
 * The replacement of characters in a text.
 *
 * @param from the position of the first character
 * @param to the position after the last character
 */
record Splice(int from, int to, String by) {
  /**
   * Applies all replacements at once. They do not overlap. New lines end like the text's first one.
   */
  static String apply(String text, List<Splice> splices) {
    String end = new Lines(text).end();
    StringBuilder changed = new StringBuilder(text);
    splices.stream()
        .sorted(Comparator.comparingInt(Splice::from).reversed())
        .forEach(s -> changed.replace(s.from, s.to, Lines.ended(s.by, end)));
    return changed.toString();
  }
}
