package io.setkeeper.core.state;

import java.util.regex.Pattern;

/** The texts of a history: one short line, without credentials. */
public final class MarkText {
  private static final int LONGEST = 400;
  private static final Pattern BLANKS = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}]+");
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");
  private static final Pattern URL_CREDENTIALS = Pattern.compile("://\\S*@");
  private static final Pattern SECRET =
      Pattern.compile(
          "(?i)((?:password|passwd|pwd|token|secret|_key|sig|signature)(?:=|\": ?)|--\\w*password"
              + " )(?:\"[^\"]*\"|'[^']*'|\\S+)");

  private MarkText() {}

  /** The text for a new mark. An error of another program may quote a URL or an option. */
  public static String of(String text) {
    return line(
        SECRET.matcher(URL_CREDENTIALS.matcher(text).replaceAll("://***@")).replaceAll("$1***"));
  }

  /** One short line, without characters that control a terminal. */
  public static String line(String text) {
    String line = BLANKS.matcher(text).replaceAll(" ").strip();
    return line.codePointCount(0, line.length()) <= LONGEST
        ? line
        : line.substring(0, line.offsetByCodePoints(0, LONGEST - 3)) + "...";
  }

  public static String withoutNumbers(String text) {
    return NUMBER.matcher(text).replaceAll("");
  }
}
