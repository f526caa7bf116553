package io.setkeeper.remote;

import java.util.regex.Pattern;

/** The shell command that runs a script on a deployment. Pure. */
public final class MongoshCommand {
  /** The characters that a terminal or its encoding could change. Only strings have them. */
  private static final Pattern NOT_ASCII = Pattern.compile("[^ -~]");

  private MongoshCommand() {}

  /** The script with escapes for all but printable ASCII. */
  public static String escaped(String script) {
    return NOT_ASCII
        .matcher(script)
        .replaceAll(it -> "\\\\u{%x}".formatted(it.group().codePointAt(0)));
  }

  /**
   * The command.
   *
   * @param options those that name the deployment's place, with a space before each
   * @param credentials the variables with a user's credentials, with a space after each. Without
   *     them, the script runs as the first declared user
   */
  public static String of(
      String script, String ref, String options, String credentials, boolean isLocal) {
    String word = ShellWord.of(escaped(script));
    return isLocal
        ? "mongosh \"$(%ssetkeeper uri %s --login%s)\" --eval %s"
            .formatted(credentials, ref, options, word)
        : "%ssetkeeper connect %s%s -- sh -c 'mongosh \"$MONGODB_URI\" --eval \"$0\"' %s"
            .formatted(credentials, ref, options, word);
  }
}
