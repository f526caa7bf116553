package io.setkeeper.remote;

/** Texts as single words of a shell command, for commands that a person can copy. */
public final class ShellWord {
  private ShellWord() {}

  /** The text, in quotes if it needs them. */
  public static String of(String text) {
    return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
