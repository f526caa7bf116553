package io.setkeeper.manifests.text;

import java.util.stream.Collectors;
import tools.jackson.databind.node.StringNode;

/** The writer of texts in lines of their own, after a {@code |}. */
final class LiteralText {
  private LiteralText() {}

  /**
   * A text in place of another one, with the same indentation. Without exactly one line feed at its
   * end it is written in quotes, which keeps every character.
   *
   * @param before the other text as it is written, from its {@code |} or {@code >} on
   */
  static String of(String text, String before) {
    if (!text.endsWith("\n") || text.endsWith("\n\n") || text.startsWith(" ")) {
      return StringNode.valueOf(text).toString();
    }
    String indent =
        before
            .lines()
            .skip(1)
            .filter(line -> !line.isBlank())
            .findFirst()
            .map(line -> line.substring(0, line.length() - line.stripLeading().length()))
            .orElse("  ");
    return text.lines()
        .map(line -> line.isBlank() ? "" : indent + line)
        .collect(Collectors.joining("\n", "|\n", ""));
  }
}
