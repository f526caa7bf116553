package io.setkeeper.manifests.template;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The simple commands of a shell script, as far as they are known without running it. It reads
 * quotes, line folding, comments, redirections, here-documents and variables. It does not follow
 * conditions and loops: their commands count as if each ran once.
 */
final class ShellScript {
  /**
   * A word of a command.
   *
   * @param known false if a part of it is known only when the script runs
   */
  record Word(String text, boolean known) {}

  private final ShellText text;
  private final ShellVariables variables;
  private final Deque<String> hereDocuments = new ArrayDeque<>();
  private final List<List<Word>> commands = new ArrayList<>();
  private List<Word> command = new ArrayList<>();
  private final StringBuilder word = new StringBuilder();
  private boolean begun;
  private boolean known = true;
  private boolean redirected;

  private ShellScript(String script, ShellVariables variables) {
    this.text = new ShellText(script);
    this.variables = variables;
  }

  /**
   * The commands of a script, each with its words, in their order.
   *
   * @param environment the variables that are known when the script starts
   * @param arguments the script's arguments, {@code $1} first
   * @param mayBeSet whether another variable may be set when the script starts
   */
  static List<List<Word>> commands(
      String script,
      Map<String, String> environment,
      List<String> arguments,
      Predicate<String> mayBeSet) {
    ShellScript reader =
        new ShellScript(
            script, new ShellVariables(new HashMap<>(environment), arguments, mayBeSet));
    reader.read();
    return List.copyOf(reader.commands);
  }

  private void read() {
    while (text.hasNext()) {
      char c = text.next();
      switch (c) {
        case '\\' -> escaped();
        case '\'' -> append(text.until('\''));
        case '"' -> quoted();
        case '$', '`' -> expand(c, false);
        case ' ', '\t', '\r' -> endWord();
        case '<', '>' -> redirect(c);
        case '\n' -> {
          endCommand();
          hereDocuments.forEach(text::skipLinesTo);
          hereDocuments.clear();
        }
        case ';', '&', '|', '(', ')' -> endCommand();
        case '#' -> hash();
        default -> append(String.valueOf(c));
      }
    }
    endCommand();
  }

  /** A hash begins a comment only at the beginning of a word. */
  private void hash() {
    if (begun) {
      append("#");
    } else {
      text.skipLine();
    }
  }

  /** A line feed after a backslash folds the line. Any other character stands for itself. */
  private void escaped() {
    text.skip("\r");
    if (text.hasNext() && !text.skip("\n")) {
      append(String.valueOf(text.next()));
    }
  }

  private void quoted() {
    append("");
    while (text.hasNext()) {
      char c = text.next();
      switch (c) {
        case '"' -> {
          return;
        }
        case '\\' -> escaped();
        case '$', '`' -> expand(c, true);
        default -> append(String.valueOf(c));
      }
    }
  }

  private void expand(char first, boolean quoted) {
    ShellVariables.Expansion expansion = variables.expand(first, text);
    known &= expansion.known();
    List<String> parts =
        quoted || !expansion.known()
            ? expansion.parts()
            : expansion.parts().stream()
                .flatMap(part -> List.of(part.strip().split("\\s+", 0)).stream())
                .filter(part -> !part.isEmpty())
                .toList();
    for (int i = 0; i < parts.size(); i++) {
      if (i > 0) {
        endWord();
      }
      append(parts.get(i));
    }
  }

  private void redirect(char c) {
    if (word.toString().matches("\\d")) { // the number of a file, as in 2>
      word.setLength(0);
      begun = false;
    }
    endWord();
    if (c == '<' && !text.skip("<<") && text.skip("<")) {
      text.skip("-");
      hereDocuments.add(text.word().replaceAll("[\"'\\\\]", ""));
      return;
    }
    text.skip(">");
    text.skip("&");
    text.skipBlanks();
    redirected = true;
  }

  private void append(String part) {
    word.append(part);
    begun = true;
  }

  private void endWord() {
    if (begun && !redirected) {
      command.add(new Word(word.toString(), known));
    }
    redirected &= !begun;
    word.setLength(0);
    begun = false;
    known = true;
  }

  private void endCommand() {
    endWord();
    redirected = false;
    List<Word> rest = variables.withoutAssignments(command);
    if (!rest.isEmpty()) {
      commands.add(rest);
    }
    command = new ArrayList<>();
  }
}
