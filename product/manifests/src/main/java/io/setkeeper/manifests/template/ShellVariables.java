package io.setkeeper.manifests.template;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The variables and arguments of a shell script.
 *
 * @param values the variables that are known
 * @param mayBeSet whether a variable without a known value may have one. Then its default in the
 *     script does not count.
 */
record ShellVariables(
    Map<String, String> values, List<String> arguments, Predicate<String> mayBeSet) {
  private static final Pattern ASSIGNMENT = Pattern.compile("([A-Za-z_]\\w*)=(.*)", Pattern.DOTALL);

  /** A variable in braces, with its default if it has one. */
  private static final Pattern BRACED =
      Pattern.compile("(\\w+|@)(?::?-(.*))?", Pattern.DOTALL | Pattern.UNICODE_CHARACTER_CLASS);

  private static final Set<String> DECLARATIONS =
      Set.of("export", "readonly", "local", "declare", "typeset");

  /**
   * The value of an expansion.
   *
   * @param parts several only for {@code $@}
   * @param known false if only the running script can know it; then its own text is the only part
   */
  record Expansion(List<String> parts, boolean known) {
    static Expansion unknown(String raw) {
      return new Expansion(List.of(raw), false);
    }
  }

  /** Reads an expansion whose first character, a dollar sign or a backquote, was just read. */
  Expansion expand(char first, ShellText text) {
    if (first == '`') {
      return Expansion.unknown("`" + text.until('`') + "`");
    }
    if (text.skip("(")) {
      return Expansion.unknown("$(" + text.untilClosed('(', ')') + ")");
    }
    if (text.skip("{")) {
      String inside = text.untilClosed('{', '}');
      Matcher braced = BRACED.matcher(inside);
      return braced.matches()
          ? value(braced.group(1), Optional.ofNullable(braced.group(2)))
          : Expansion.unknown("${" + inside + "}");
    }
    if (text.skip("@") || text.skip("*")) {
      return value("@", Optional.empty());
    }
    String name = text.name();
    return name.isEmpty() ? new Expansion(List.of("$"), true) : value(name, Optional.empty());
  }

  private Expansion value(String name, Optional<String> otherwise) {
    if (name.equals("@")) {
      return new Expansion(arguments, true);
    }
    if (name.matches("[1-9]")) {
      int index = Integer.parseInt(name) - 1;
      return new Expansion(
          List.of(index < arguments.size() ? arguments.get(index) : otherwise.orElse("")), true);
    }
    return Optional.ofNullable(values.get(name))
        .or(() -> otherwise.filter(text -> !text.contains("$") && !mayBeSet.test(name)))
        .map(value -> new Expansion(List.of(value), true))
        .orElseGet(() -> Expansion.unknown("$" + name));
  }

  /**
   * The words of a command without the assignments before it. Assignments without a command apply
   * to the commands that follow.
   */
  List<ShellScript.Word> withoutAssignments(List<ShellScript.Word> command) {
    int from = !command.isEmpty() && DECLARATIONS.contains(command.getFirst().text()) ? 1 : 0;
    int at = from;
    while (at < command.size() && ASSIGNMENT.matcher(command.get(at).text()).matches()) {
      at++;
    }
    if (at == command.size()) {
      command.subList(from, at).forEach(this::assign);
      return List.of();
    }
    return List.copyOf(command.subList(from == 1 ? 0 : at, command.size()));
  }

  private void assign(ShellScript.Word assignment) {
    Matcher matcher = ASSIGNMENT.matcher(assignment.text());
    if (!matcher.matches()) {
      return;
    }
    if (assignment.known()) {
      values.put(matcher.group(1), matcher.group(2));
    } else {
      values.remove(matcher.group(1));
    }
  }
}
