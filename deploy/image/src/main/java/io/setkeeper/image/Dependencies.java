package io.setkeeper.image;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The jars that a jar needs, by the build's list of parts (CycloneDX). */
final class Dependencies {
  private Dependencies() {}

  /**
   * Returns the file names of a jar and of all that it needs, beginning with its own.
   *
   * @throws Unbuildable the list lacks the jar
   */
  static List<String> of(JsonNode bom, String jar) {
    Map<String, String> names = new HashMap<>();
    bom.path("components")
        .forEach(part -> names.put(part.path("bom-ref").asString(""), Sbom.jar(part)));
    Map<String, JsonNode> needs = new HashMap<>();
    bom.path("dependencies")
        .forEach(part -> needs.put(part.path("ref").asString(""), part.path("dependsOn")));
    Map<String, String> found = new LinkedHashMap<>();
    Deque<String> open = new ArrayDeque<>();
    names.forEach(
        (ref, name) -> {
          if (name.equals(jar)) {
            open.add(ref);
          }
        });
    while (!open.isEmpty()) {
      String ref = open.remove();
      String name = names.get(ref);
      if (name != null && found.putIfAbsent(ref, name) == null && needs.containsKey(ref)) {
        needs.get(ref).forEach(next -> open.add(next.asString("")));
      }
    }
    if (found.isEmpty()) {
      throw new Unbuildable("The build's SBOM lacks " + jar);
    }
    return List.copyOf(found.values());
  }
}
