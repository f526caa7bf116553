package io.setkeeper.testkit;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the commands in an output or a documentation page, for a {@link Shell} to run. */
public final class Printed {
  private static final String QUOTED = "'[^']*+'|\"(?:\\\\.|[^\"\\\\])*+\"";
  private static final String SUBSTITUTION = "[$<]\\((?:" + QUOTED + "|[^)])*+\\)";
  private static final String HERE_DOCUMENT = "<<-? ?['\"]?(\\w+).*?\\n *\\1(?=\\n|\\z)";
  private static final String END = "[\\n`)]|[;,:]\\s|(?<![ ./])\\.(?:\\s|\\z)| [(#]| \\[[a-z-]+]";
  private static final String REST =
      "(?:%s|%s|%s|\\\\.|(?!%s).)*+".formatted(HERE_DOCUMENT, QUOTED, SUBSTITUTION, END);
  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(\\w*)\\n(.*?)^ *```$");

  private Printed() {}

  /**
   * Returns the commands that begin with these words. A command ends with its line, or earlier at a
   * comment, at the [rule] of a log line, or at the punctuation of the sentence around it. Quotes,
   * a backslash and a here-document continue it on the next line.
   */
  public static List<String> commands(String text, String start) {
    return Pattern.compile("(?=" + Pattern.quote(start) + ")" + REST, Pattern.DOTALL)
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .map(String::strip)
        .toList();
  }

  /** Returns the first of the {@link #commands} that contains all parts. Fails without one. */
  public static String command(String text, String start, String... parts) {
    return first(commands(text, start).stream(), parts, "command '" + start + "'", text);
  }

  /**
   * Returns the first {@code sh} block of a Markdown page that contains all parts. Fails without
   * one.
   */
  public static String block(String page, String... parts) {
    return first(blocks(page, "sh"), parts, "sh block", page);
  }

  /** Returns the code blocks of a Markdown page in one language. */
  public static Stream<String> blocks(String page, String language) {
    return BLOCK
        .matcher(page)
        .results()
        .filter(block -> block.group(1).equals(language))
        .map(block -> block.group(2).stripTrailing().stripIndent());
  }

  private static String first(Stream<String> found, String[] parts, String kind, String text) {
    return found
        .filter(candidate -> Stream.of(parts).allMatch(candidate::contains))
        .findFirst()
        .orElseThrow(() ->
            new AssertionError("No %s with %s in:%n%s".formatted(kind, List.of(parts), text)));
  }
}
