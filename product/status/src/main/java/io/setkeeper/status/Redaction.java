package io.setkeeper.status;

import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The removal of credentials from texts that other programs have written. Pure. */
public final class Redaction {
  private static final String HIDDEN = "***";
  private static final String NAME =
      "(?:password|passwd|pwd|passphrase|token|(?:secret|access|account|api)[_-]?key|client[_-]?secret|signature|credential|[?&]sig|_sas|_pass)";
  private static final String QUOTE = "\\\\?[\"']";
  private static final String QUOTED =
      "(?:\\\\\".*?(?:\\\\\"|$)|\"(?:\\\\.|[^\"\\\\])*+\"?|'[^']*+'?)";
  private static final String VALUE = "(?:" + QUOTED + "|\\S+)";

  /** Each keeps its first group, and hides the rest of its match. */
  private static final List<Pattern> ANYWHERE =
      patterns(
          "(://[^\\s:/@]*+:)\\S*(?=@)",
          "(://[^\\s:/@]*+:)[^\\s@]*(?=…)", // the line was cut within the password
          "(" + NAME + "=)" + VALUE,
          "(" + NAME + "(?:" + QUOTE + ")? ?[:=] ?)" + QUOTED,
          "(--[\\w-]*" + NAME + "(?: +|" + QUOTE + ", ?))" + VALUE,
          "(Authorization: \\w+ |\\bBearer )\\S+");

  /** These would also hide words of Setkeeper's own sentences and commands. */
  private static final List<Pattern> IN_LOGS =
      patterns(
          "((?:" + NAME + "|secret|_key)(?:" + QUOTE + ")? ?[:=] *)" + VALUE, "( -p +)" + VALUE);

  private static final Set<String> QUOTING = Set.of("cause", "reason", "why", "log");

  private Redaction() {}

  private static List<Pattern> patterns(String... all) {
    return Stream.of(all).map(it -> Pattern.compile(it, Pattern.CASE_INSENSITIVE)).toList();
  }

  /**
   * A copy of a tree without the credentials in its texts.
   *
   * @param password is also hidden where it has no name, in the fields that quote logs and Events
   */
  public static JsonNode of(JsonNode tree, Optional<String> password) {
    return of(tree, false, password);
  }

  private static JsonNode of(JsonNode tree, boolean quotes, Optional<String> password) {
    if (tree.isObject()) {
      ObjectNode copy = Json.object();
      tree.forEachEntry((name, value) ->
          copy.set(
              name,
              of(value, QUOTING.contains(name) || (quotes && !name.equals("command")), password)));
      return copy;
    }
    if (tree.isArray()) {
      return Json.array().addAll(tree.valueStream().map(it -> of(it, quotes, password)).toList());
    }
    return tree.isString()
        ? StringNode.valueOf(quotes ? ofLog(tree.asString(), password) : ofText(tree.asString()))
        : tree;
  }

  static String ofText(String text) {
    return hide(ANYWHERE, text);
  }

  /** A line of a log without credentials, and without a known password in whatever place. */
  static String ofLog(String line, Optional<String> password) {
    String rest = hide(IN_LOGS, ofText(line));
    return password.filter(it -> !it.isEmpty()).map(it -> rest.replace(it, HIDDEN)).orElse(rest);
  }

  private static String hide(List<Pattern> patterns, String text) {
    String rest = text;
    for (Pattern pattern : patterns) {
      rest = pattern.matcher(rest).replaceAll("$1" + HIDDEN);
    }
    return rest;
  }
}
