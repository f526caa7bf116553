package io.setkeeper.manifests.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The finder of passwords in command lines, scripts and URLs. It knows them by what stands before
 * them. A reference to a variable is no password. Pure.
 */
public final class Passwords {
  private static final String NAME =
      "(?:password|passwd|passphrase|pwd|[._-]pass|secret|token|(?:access|account|api)[._-]?key)";

  /** A quoted text, or a word of a shell or of a URL's query. */
  private static final String VALUE =
      "(?:\\\\?\"([^\"\\\\]*(?:\\\\[^\"][^\"\\\\]*)*)\\\\?\"|'([^']*)'|([^\\s\"';&|]+))";

  private static final String CLIENT = "\\bmongo(?:sh|dump|restore|export|import|stat|top|files)?";
  private static final String OPTION = "(?<![\\w-])--?[\\w.-]*" + NAME;

  private static final List<Pattern> IN_TEXT =
      Stream.of(
              "://[^/@\\s:]*:([^\\s\"']+)@",
              NAME + "=" + VALUE,
              "[?&]sig=" + VALUE,
              OPTION + "[ \\t]+(?!-)" + VALUE,
              CLIENT
                  + "(?=[ \\t])[^;|&\\n]*?(?:\\\\\\n[^;|&\\n]*?)*?(?<!\\S)-p[ \\t=]*(?!-)"
                  + VALUE,
              NAME + "[\"']?:[ \\t]*(?=\\\\?[\"'])" + VALUE,
              "\\.auth\\([^,()]*,\\s*(?=\\\\?[\"'])" + VALUE,
              "Authorization:\\s*\\w+\\s+" + VALUE)
          .map(it -> Pattern.compile(it, Pattern.CASE_INSENSITIVE))
          .toList();

  private static final Pattern OPTION_ALONE = Pattern.compile(OPTION, Pattern.CASE_INSENSITIVE);
  private static final Pattern OPTION_WITH_VALUE = Pattern.compile("(?is)" + OPTION + "=(.*)");
  private static final Pattern CLIENT_ALONE = Pattern.compile("(.*/)?" + CLIENT);

  /** A variable of Kubernetes or of a shell, a shell's command, or a switch. */
  private static final Pattern NO_PASSWORD =
      Pattern.compile("|true|false|\\$\\w+|(\\$[({]|`).*", Pattern.DOTALL);

  private Passwords() {}

  /** Whether one of the words of a command has a password. */
  public static boolean areIn(List<String> words) {
    return !replaced(words, _ -> "").equals(words);
  }

  /** The words of a command, with other texts in place of the passwords. */
  static List<String> replaced(List<String> words, UnaryOperator<String> replacement) {
    List<String> result = new ArrayList<>();
    boolean hasClient = false;
    String before = "";
    for (String word : words) {
      boolean isValue =
          OPTION_ALONE.matcher(before).matches() || (hasClient && before.equals("-p"));
      if (isValue && !word.startsWith("--") && !NO_PASSWORD.matcher(word).matches()) {
        result.add(replacement.apply(word));
      } else if (hasClient && word.matches("-p=?[^$=].*")) {
        result.add("-p" + replacement.apply(word));
      } else {
        result.add(replaced(word, replacement));
      }
      hasClient |= CLIENT_ALONE.matcher(word).matches();
      before = word;
    }
    return result;
  }

  private static String replaced(String word, UnaryOperator<String> replacement) {
    // An option that is a word of its own has a value that may have any character.
    Matcher option = OPTION_WITH_VALUE.matcher(word);
    if (option.matches()) {
      return in(option, replacement);
    }
    String text = word;
    for (Pattern pattern : IN_TEXT) {
      text = pattern.matcher(text).replaceAll(it -> Matcher.quoteReplacement(in(it, replacement)));
    }
    return text;
  }

  private static String in(MatchResult found, UnaryOperator<String> replacement) {
    int group = 1;
    while (found.start(group) < 0) {
      group++;
    }
    String all = found.group();
    return NO_PASSWORD.matcher(found.group(group)).matches()
        ? all
        : all.substring(0, found.start(group) - found.start())
            + replacement.apply(found.group(group))
            + all.substring(found.end(group) - found.start());
  }
}
