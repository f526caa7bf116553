package io.setkeeper.server.seed;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The commands of mongosh that are not JavaScript, such as {@code use shop}. mongosh takes a file
 * that begins with one for that command alone, skips the rest, and reports success.
 */
final class ShellCommands {
  /** JavaScript that makes {@code load()} reject such a file. */
  static final String CHECKED_LOAD =
      """
      void (load = (original => file => {
        if (/^\\s*(use|show)\\s+[^\\s(]/.test(require('fs').readFileSync(file, 'utf8'))) {
          throw new Error(file + ' begins with a shell command. Write it as a call, such as use("shop")');
        }
        return original(file);
      })(load))
      """;

  /** Comments and strings match too, so that their lines are not taken for commands. */
  private static final Pattern TOKEN =
      Pattern.compile(
          String.join(
              "|",
              "//.*",
              "/\\*(?s:.*?)\\*/",
              "`(?:[^`\\\\]++|\\\\(?s:.))*+`",
              "'(?:[^'\\\\\\n]++|\\\\\\r?(?s:.))*+'",
              "\"(?:[^\"\\\\\\n]++|\\\\\\r?(?s:.))*+\"",
              "\\\\.",
              "(?:^|(?<=;))\\h*+(?<command>use|show)\\h++[\"']?"
                  + "(?<argument>[\\p{L}\\p{N}_][^\\s;/\\\\\"']*+)[\"']?\\h*+(?=;|/[/*]|$)"),
          Pattern.MULTILINE);

  private ShellCommands() {}

  /** A script with a function call in place of each command. Its line numbers stay. */
  static String asCalls(String script) {
    String calls = TOKEN.matcher(script).replaceAll(it -> Matcher.quoteReplacement(call(it)));
    // A malformed command at the start must be a syntax error, as it is in any other place.
    return calls.replaceFirst("\\A\\s*(?:use|show)\\s++(?!\\()", ";$0");
  }

  private static String call(MatchResult token) {
    String command = token.group("command");
    if (command == null) {
      return token.group();
    }
    String call = "%s(\"%s\")".formatted(command, token.group("argument"));
    return command.equals("show") ? "print(" + call + ");" : call + ";";
  }
}
