package io.setkeeper.clients;

import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One sentence that the product can print.
 *
 * @param literals the text between its placeholders, without surrounding spaces
 */
record Template(List<String> literals) {
  /**
   * {@code {name}} in a properties file, {@code <name>} in a script, {@code {}} in a log call, or a
   * format specifier.
   */
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{\\w*}|<\\w+>|%(\\d+\\$|<)?[-,+0]?\\d*(\\.\\d+)?[sdfx]");

  static Template parse(String text) {
    return new Template(
        PLACEHOLDER
            .splitAsStream(text)
            .map(literal -> literal.replace("%%", "%").strip())
            .filter(literal -> !literal.isEmpty())
            .toList());
  }

  /**
   * Returns the positions in a line that the literals occupy, if they all occur in order from
   * {@code start} on, or until an omission cuts the sentence short. Otherwise the result is empty.
   */
  BitSet match(String line, int start) {
    BitSet matched = new BitSet();
    int from = start;
    for (String literal : literals) {
      int at = find(literal, line, from);
      if (at >= 0) {
        from = at + literal.length();
        matched.set(at, from);
        continue;
      }
      int omission = line.indexOf('…', from);
      if (omission < 0) {
        return new BitSet();
      }
      for (int cut = from; cut < omission; cut++) {
        if (literal.startsWith(line.substring(cut, omission).stripTrailing())) {
          matched.set(cut, omission);
          break;
        }
      }
      return matched.cardinality() < Messages.LONG ? new BitSet() : matched;
    }
    return matched;
  }

  /** Finds whole words. The first letter may differ in case, because the product capitalizes. */
  static int find(String literal, String line, int from) {
    for (int at = from; at + literal.length() <= line.length(); at++) {
      if (line.regionMatches(at + 1, literal, 1, literal.length() - 1)
          && line.regionMatches(true, at, literal, 0, 1)
          && !splitsAWord(line, at)
          && !splitsAWord(line, at + literal.length())) {
        return at;
      }
    }
    return -1;
  }

  /** A plural's {@code s} may come from a placeholder. */
  private static boolean splitsAWord(String line, int at) {
    return at > 0
        && at < line.length()
        && Character.isLetter(line.charAt(at - 1))
        && Character.isLetter(line.charAt(at))
        && (line.charAt(at) != 's' || splitsAWord(line, at + 1));
  }
}
