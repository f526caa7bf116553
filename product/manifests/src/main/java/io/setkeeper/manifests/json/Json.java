package io.setkeeper.manifests.json;

import java.util.Comparator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Helpers for JSON trees. A path lists the property names from the root. */
public final class Json {
  /** The shared mapper with default settings. */
  public static final JsonMapper MAPPER = JsonMapper.shared();

  /** Compares numbers by value, so that {@code 3} from a file equals {@code 3L} from code. */
  private static final Comparator<JsonNode> BY_VALUE =
      (a, b) -> {
        if (a.isNumber() && b.isNumber()) {
          return a.decimalValue().compareTo(b.decimalValue());
        }
        return a.equals(b) ? 0 : 1;
      };

  private Json() {}

  /** A new, empty object. */
  public static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  /** A new, empty array. */
  public static ArrayNode array() {
    return JsonNodeFactory.instance.arrayNode();
  }

  /** Reads a JSON object. */
  public static ObjectNode parse(String json) {
    return (ObjectNode) MAPPER.readTree(json);
  }

  /** A record as an object, with its components in their order. An empty one is null. */
  public static ObjectNode of(Record value) {
    return MAPPER.valueToTree(value);
  }

  /** The value at the path; a missing node if there is none. */
  public static JsonNode at(JsonNode root, String... path) {
    JsonNode node = root;
    for (String property : path) {
      node = node.path(property);
    }
    return node;
  }

  /** The text at the path; empty if there is none. Numbers and booleans are converted to text. */
  public static String text(JsonNode root, String... path) {
    JsonNode node = at(root, path);
    return node.isValueNode() && !node.isNull() ? node.asString() : "";
  }

  /** The number at the path, or {@code otherwise} if there is none. */
  public static long number(JsonNode root, long otherwise, String... path) {
    return at(root, path).asLong(otherwise);
  }

  /** Whether the path has a value other than null. */
  public static boolean has(JsonNode root, String... path) {
    JsonNode node = at(root, path);
    return !node.isMissingNode() && !node.isNull();
  }

  /** The object at the path. It is created with all its parents if it is missing. */
  public static ObjectNode with(ObjectNode root, String... path) {
    ObjectNode node = root;
    for (String property : path) {
      node = node.get(property) instanceof ObjectNode found ? found : node.putObject(property);
    }
    return node;
  }

  /** The array {@code property} of {@code parent}. It is created if it is missing. */
  public static ArrayNode list(ObjectNode parent, String property) {
    return parent.get(property) instanceof ArrayNode found ? found : parent.putArray(property);
  }

  /** Sets a property that is missing or null. */
  public static void preset(ObjectNode parent, String property, String value) {
    if (!has(parent, property)) {
      parent.put(property, value);
    }
  }

  /** Sets a property that is missing or null. */
  public static void preset(ObjectNode parent, String property, long value) {
    if (!has(parent, property)) {
      parent.put(property, value);
    }
  }

  /** Sets a property that is missing or null. */
  public static void preset(ObjectNode parent, String property, boolean value) {
    if (!has(parent, property)) {
      parent.put(property, value);
    }
  }

  /** Whether two trees are equal. Numbers are compared by value. */
  public static boolean same(JsonNode one, JsonNode other) {
    return one.equals(BY_VALUE, other);
  }

  /** The namespace of an object; empty for a cluster-scoped one. */
  public static String namespace(JsonNode object) {
    return text(object, "metadata", "namespace");
  }

  /** The name of an object. */
  public static String name(JsonNode object) {
    return text(object, "metadata", "name");
  }

  /** The uid of an object. */
  public static String uid(JsonNode object) {
    return text(object, "metadata", "uid");
  }

  /** The resourceVersion of an object; 0 if it has none. */
  public static long version(JsonNode object) {
    return at(object, "metadata", "resourceVersion").asLong(0);
  }

  /** Whether the object is being deleted: it has a {@code deletionTimestamp}. */
  public static boolean terminating(JsonNode object) {
    return has(object, "metadata", "deletionTimestamp");
  }
}
