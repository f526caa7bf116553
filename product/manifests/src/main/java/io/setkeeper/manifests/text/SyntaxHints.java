package io.setkeeper.manifests.text;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Hints at common mistakes in a line that can't be parsed. The parser's message does not name them.
 */
final class SyntaxHints {
  /** Something that stands out in a line. */
  private record Sign(Pattern pattern, String what) {
    Sign(String pattern, String what) {
      this(Pattern.compile(pattern), what);
    }
  }

  private static final List<Sign> SIGNS =
      List.of(
          new Sign("^ *\t", "it is indented with a tab, and YAML allows only spaces"),
          new Sign("\\{\\{", "it belongs to a template ({{)"),
          new Sign("^\\s*```", "it is the fence of a code block (```)"),
          new Sign(":\u00a0|^\\s*\u00a0", "it has a no-break space (U+00A0)"),
          new Sign("[\u201c-\u201f]", "it has typographic quotation marks"));

  /** A key whose colon a no-break space follows, so that it is none. */
  private static final Pattern KEY = Pattern.compile("[a-z][A-Za-z]*:\u00a0.*", Pattern.DOTALL);

  private SyntaxHints() {}

  /** Whether a text was meant as a key with its value. */
  static boolean isKey(String text) {
    return text.indexOf('\u00a0') > 0 && KEY.matcher(text).matches();
  }

  /** What stands out in the line of a fault, or in the one above, where many faults begin. */
  static Optional<String> in(String text, int offset) {
    Lines lines = new Lines(text);
    int start = lines.startOfLine(offset);
    return Stream.of(start, start > 0 ? lines.above(start) : start)
        .map(lines::line)
        .flatMap(line -> SIGNS.stream().filter(sign -> sign.pattern().matcher(line).find()))
        .map(Sign::what)
        .findFirst();
  }
}
