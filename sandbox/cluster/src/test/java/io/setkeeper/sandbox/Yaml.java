package io.setkeeper.sandbox;

import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** A parser for objects in YAML, as users write them. */
public final class Yaml {
  private static final YAMLMapper MAPPER = new YAMLMapper();

  private Yaml() {}

  /** Parses a single document. */
  public static ObjectNode parse(String yaml) {
    return (ObjectNode) MAPPER.readTree(yaml);
  }
}
