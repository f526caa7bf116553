package io.setkeeper.manifests.text;

import java.util.regex.Pattern;

/**
 * The lines of a text. A line ends with LF, with CR LF or with CR, and one text may have all of
 * them. Offsets count chars.
 */
record Lines(String text) {
  private static final Pattern END = Pattern.compile("\r\n?|\n");

  int startOfLine(int offset) {
    int start = offset;
    while (start > 0 && !isEnd(text.charAt(start - 1))) {
      start--;
    }
    return start;
  }

  /** The position after the last character of the line. */
  int endOfLine(int offset) {
    int end = offset;
    while (end < text.length() && !isEnd(text.charAt(end))) {
      end++;
    }
    return end;
  }

  /** The start of the next line, or the end of the text. */
  int nextLine(int offset) {
    int end = endOfLine(offset);
    return Math.min(end + (text.startsWith("\r\n", end) ? 2 : 1), text.length());
  }

  int column(int offset) {
    return offset - startOfLine(offset);
  }

  /** The number of the line, from 1. */
  int number(int offset) {
    int number = 1;
    for (int i = 0; i < offset; i++) {
      char c = text.charAt(i);
      if (c == '\n' || (c == '\r' && !text.startsWith("\n", i + 1))) {
        number++;
      }
    }
    return number;
  }

  /** The text before a position in its line. */
  String before(int offset) {
    return text.substring(startOfLine(offset), offset);
  }

  /** The line that contains a position, without its end. */
  String line(int offset) {
    return text.substring(startOfLine(offset), endOfLine(offset));
  }

  /** The start of the line above the one that begins at a position. */
  int above(int start) {
    return startOfLine(start - (text.startsWith("\r\n", start - 2) ? 2 : 1));
  }

  /** The start of the comment lines directly above a line, or of the line itself. */
  int withCommentsAbove(int offset) {
    int start = startOfLine(offset);
    while (start > 0) {
      int above = above(start);
      if (!text.substring(above, start).strip().startsWith("#")) {
        return start;
      }
      start = above;
    }
    return start;
  }

  /** How the first line ends. A new line gets the same end. */
  String end() {
    int end = endOfLine(0);
    return end < text.length() ? text.substring(end, nextLine(0)) : "\n";
  }

  /** A text with another end for all its lines. */
  static String ended(String text, String end) {
    return END.matcher(text).replaceAll(end);
  }

  private static boolean isEnd(char c) {
    return c == '\n' || c == '\r';
  }
}
