package io.setkeeper.manifests.text;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.LoadSettingsBuilder;
import tools.jackson.databind.JsonNode;

/** The text of small parts of YAML, and the settings of its parser. */
public final class Yaml {
  private static final int SMALLEST_BUFFER = 1024;
  private static final int MOST_REFILLS = 8;
  private static final Pattern PATH = Pattern.compile("/[\\w/.-]+");
  private static final Style PLAIN = new Style(Scalars::text, List.of());

  private Yaml() {}

  /**
   * The settings for parsing a text in linear time. Whenever the parser refills its buffer, it
   * copies all that it has read of the current word or line. So the buffer grows with the text.
   */
  public static LoadSettingsBuilder settingsFor(String text) {
    return LoadSettings.builder()
        .setBufferSize(Math.max(SMALLEST_BUFFER, text.length() / MOST_REFILLS));
  }

  /** The content of YAML that Setkeeper has written. */
  public static JsonNode parse(String yaml) {
    return Tree.of(yaml);
  }

  /** The lines of a text as comments. */
  public static String comment(String text) {
    return text.lines().map(it -> "# " + it + "\n").collect(Collectors.joining());
  }

  /** A map with one indented line for each entry. */
  public static String map(Map<String, String> map, int indent) {
    return map.entrySet().stream()
        .map(e -> " ".repeat(indent) + Scalars.text(e.getKey()) + ": " + Scalars.text(e.getValue()))
        .collect(Collectors.joining("\n"));
  }

  /** An object with its fields in lines of their own. */
  public static String block(JsonNode object) {
    return PLAIN.block(object, "");
  }

  /** The same for a file that people edit: paths have no quotes, and these lists take one line. */
  public static String readable(JsonNode object, List<JsonNode> inOneLine) {
    return new Style(it -> PATH.matcher(it).matches() ? it : Scalars.text(it), inOneLine)
        .block(object, "");
  }

  /** An item of a list, without its dash. */
  public static String item(JsonNode item) {
    return PLAIN.item(item, "");
  }

  private record Style(UnaryOperator<String> text, List<JsonNode> inOneLine) {
    String block(JsonNode node, String indent) {
      Stream<String> lines =
          node.isObject()
              ? node.properties().stream()
                  .map(it -> indent + it.getKey() + ":" + value(it.getValue(), indent))
              : node.valueStream().map(item -> indent + "- " + item(item, indent + "  "));
      return lines.collect(Collectors.joining("\n"));
    }

    String item(JsonNode item, String indent) {
      return isBlock(item) ? block(item, indent).strip() : line(item);
    }

    private String value(JsonNode value, String indent) {
      return isBlock(value)
          ? "\n" + block(value, value.isObject() ? indent + "  " : indent)
          : " " + line(value);
    }

    private boolean isBlock(JsonNode node) {
      return node.isContainer() && !node.isEmpty() && !inOneLine.contains(node);
    }

    private String line(JsonNode value) {
      if (value.isArray()) {
        return value.valueStream().map(this::line).collect(Collectors.joining(", ", "[", "]"));
      }
      return value.isString() ? text.apply(value.asString()) : value.toString();
    }
  }

  /** A map in braces. */
  public static String inline(Map<String, String> map) {
    return map.entrySet().stream()
        .map(e -> Scalars.text(e.getKey()) + ": " + Scalars.text(e.getValue()))
        .collect(Collectors.joining(", ", "{", "}"));
  }
}
