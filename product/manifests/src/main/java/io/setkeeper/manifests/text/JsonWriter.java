package io.setkeeper.manifests.text;

import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * The writer of trees as JSON, in one line or in several. The result is also YAML in flow style.
 */
final class JsonWriter {
  private static final String UNIT = "  ";

  private JsonWriter() {}

  static String line(JsonNode tree) {
    return switch (tree) {
      case JsonNode t when t.isObject() ->
          entries(t, JsonWriter::line).collect(Collectors.joining(", ", "{", "}"));
      case JsonNode t when t.isArray() ->
          t.valueStream().map(JsonWriter::line).collect(Collectors.joining(", ", "[", "]"));
      default -> tree.toString();
    };
  }

  /**
   * The tree in several lines, the first without indentation.
   *
   * @param indent the indentation of the other lines
   */
  static String lines(JsonNode tree, String indent) {
    if (!tree.isContainer()
        || tree.isEmpty()
        || (tree.valueStream().noneMatch(JsonNode::isContainer) && tree.isArray())) {
      return line(tree);
    }
    String inner = indent + UNIT;
    String between = ",\n" + inner;
    Stream<String> parts =
        tree.isObject()
            ? entries(tree, value -> lines(value, inner))
            : tree.valueStream().map(item -> lines(item, inner));
    String open = tree.isObject() ? "{" : "[";
    String close = tree.isObject() ? "}" : "]";
    return parts.collect(Collectors.joining(between, open + "\n" + inner, "\n" + indent + close));
  }

  /** The key of an entry, with its colon. */
  static String key(String name) {
    return StringNode.valueOf(name) + ": ";
  }

  private static Stream<String> entries(JsonNode object, Function<JsonNode, String> value) {
    return object.properties().stream().map(e -> key(e.getKey()) + value.apply(e.getValue()));
  }
}
