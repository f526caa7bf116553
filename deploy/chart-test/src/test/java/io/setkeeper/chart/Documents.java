package io.setkeeper.chart;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** YAML documents as trees. */
final class Documents {
  private static final YAMLMapper YAML = new YAMLMapper();

  private Documents() {}

  /** Reads a file with one document. */
  static JsonNode tree(Path file) {
    return YAML.readTree(file);
  }

  /** Reads a file with one document, which has fields. */
  static ObjectNode read(Path file) {
    return (ObjectNode) tree(file);
  }

  /** Reads a text with one document. */
  static JsonNode parse(String text) {
    return YAML.readTree(text);
  }

  /** Returns a new object without fields. */
  static ObjectNode empty() {
    return YAML.createObjectNode();
  }

  /** Returns the Kubernetes objects in a text, by kind and name. */
  static Map<String, ObjectNode> objects(String text) {
    Map<String, ObjectNode> objects = new TreeMap<>();
    try (MappingIterator<ObjectNode> documents =
        YAML.readerFor(ObjectNode.class).readValues(text)) {
      documents.forEachRemaining(object ->
          objects.put(
              object.path("kind").asString() + " " + object.at("/metadata/name").asString(),
              object));
    }
    return objects;
  }

  /** Returns the pod spec of the StatefulSet {@code mongo}. */
  static ObjectNode pod(Map<String, ObjectNode> objects) {
    ObjectNode set = objects.getOrDefault("StatefulSet mongo", empty());
    return (ObjectNode) set.at("/spec/template/spec");
  }
}
