package io.setkeeper.manifests.template;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The expansion of references such as {@code $(NAME)} in commands, arguments and variables. {@code
 * $$(NAME)} is an escape for the literal text {@code $(NAME)}.
 */
public final class VariableReferences {
  private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([-._a-zA-Z0-9]+)\\)");

  private VariableReferences() {}

  /**
   * Replaces references by the variables' values. A reference to an unknown variable stays
   * unchanged.
   */
  public static String expand(String text, Map<String, String> variables) {
    return REFERENCE
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group().equals("$$")
                    ? "$"
                    : variables.getOrDefault(found.group(1), found.group())));
  }

  /** Does the same in several texts. */
  public static List<String> expand(List<String> texts, Map<String, String> variables) {
    return texts.stream().map(text -> expand(text, variables)).toList();
  }

  /** Whether a text refers only to these variables. */
  static boolean areKnown(String text, Map<String, String> variables) {
    return REFERENCE
        .matcher(text)
        .results()
        .allMatch(it -> it.group().equals("$$") || variables.containsKey(it.group(1)));
  }
}
