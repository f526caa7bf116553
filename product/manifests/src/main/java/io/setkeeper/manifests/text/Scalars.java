package io.setkeeper.manifests.text;

import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** The writer of scalars. */
public final class Scalars {
  /** A text that every reader of YAML 1.1 or 1.2 reads as a text. */
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z](?!.*::)[\\w./@:-]*(?<!:)");

  private static final Set<String> WORDS =
      Set.of("y", "n", "yes", "no", "on", "off", "true", "false", "null");

  /** A size such as 20Gi, which needs no quotes either. */
  public static final String SIZE = "[0-9.]+[KMGTP]i?";

  private Scalars() {}

  /** A text in YAML: as it is if that is safe, or else in double quotes. */
  public static String text(String value) {
    boolean plain =
        PLAIN.matcher(value).matches() && !WORDS.contains(value.toLowerCase(java.util.Locale.ROOT));
    return plain ? value : quoted(value);
  }

  private static String quoted(String value) {
    return StringNode.valueOf(value).toString();
  }

  /** A value in the style of the scalar that it replaces. */
  static String write(JsonNode value, ScalarStyle style) {
    if (!value.isString()) {
      return value.toString();
    }
    String text = value.asString();
    return switch (style) {
      case DOUBLE_QUOTED -> quoted(text);
      case SINGLE_QUOTED -> "'" + text.replace("'", "''") + "'";
      default -> text.matches(SIZE) ? text : text(text);
    };
  }
}
