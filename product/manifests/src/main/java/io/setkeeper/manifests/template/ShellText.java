package io.setkeeper.manifests.template;

/** The text of a shell script, read from its beginning to its end. */
final class ShellText {
  private final String text;
  private int at;

  ShellText(String text) {
    this.text = text;
  }

  boolean hasNext() {
    return at < text.length();
  }

  char next() {
    return text.charAt(at++);
  }

  /** Skips a text if it comes next. */
  boolean skip(String what) {
    boolean there = text.startsWith(what, at);
    at += there ? what.length() : 0;
    return there;
  }

  void skipBlanks() {
    while (hasNext() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
      at++;
    }
  }

  /** Skips the rest of the line, but not its line feed. */
  void skipLine() {
    int end = text.indexOf('\n', at);
    at = end < 0 ? text.length() : end;
  }

  /** Skips the lines of a here-document, with the line that ends it. */
  void skipLinesTo(String end) {
    while (hasNext()) {
      int from = at;
      skipLine();
      String line = text.substring(from, at).strip();
      skip("\n");
      if (line.equals(end)) {
        return;
      }
    }
  }

  /** Returns the text up to a character, and skips that character. */
  String until(char end) {
    int found = text.indexOf(end, at);
    int to = found < 0 ? text.length() : found;
    String part = text.substring(at, to);
    at = Math.min(to + 1, text.length());
    return part;
  }

  /** Returns the text up to the bracket that closes one which was just read, and skips it. */
  String untilClosed(char open, char close) {
    int from = at;
    int depth = 1;
    while (hasNext() && depth > 0) {
      char c = next();
      depth += c == open ? 1 : c == close ? -1 : 0;
    }
    return text.substring(from, depth == 0 ? at - 1 : at);
  }

  /** Returns the next word, up to a blank or the end of its line. */
  String word() {
    skipBlanks();
    int from = at;
    while (hasNext() && !Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    return text.substring(from, at);
  }

  /** Returns the name of a variable, if one comes next. */
  String name() {
    int from = at;
    while (hasNext() && (Character.isLetterOrDigit(text.charAt(at)) || text.charAt(at) == '_')) {
      at++;
    }
    return text.substring(from, at);
  }
}
