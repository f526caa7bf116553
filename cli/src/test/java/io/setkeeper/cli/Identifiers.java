package io.setkeeper.cli;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The identifiers in Java source code, which, unlike a class file, names every variable. */
final class Identifiers {
  private static final Pattern TOKEN =
      Pattern.compile(
          String.join(
              "|",
              "(?<identifier>\\w++)",
              "//[^\\n]*+",
              "/\\*.*?\\*/",
              "\"{3}(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"{3}",
              "\"(?:[^\"\\\\]++|\\\\.)*+\"",
              "'(?:[^'\\\\]|\\\\.)++'"),
          Pattern.DOTALL);
  private static final Pattern BETWEEN_WORDS =
      Pattern.compile("_|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

  private Identifiers() {}

  /** Returns each identifier once. Comments and literals are skipped. */
  static Stream<String> in(String source) {
    return TOKEN
        .matcher(source)
        .results()
        .map(it -> it.group("identifier"))
        .filter(Objects::nonNull)
        .distinct();
  }

  /** Returns "step down" for {@code stepDown} and for {@code STEP_DOWN}. */
  static String words(String identifier) {
    return BETWEEN_WORDS.matcher(identifier).replaceAll(" ").toLowerCase(Locale.ROOT);
  }
}
