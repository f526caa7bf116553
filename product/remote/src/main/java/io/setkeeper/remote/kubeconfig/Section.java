package io.setkeeper.remote.kubeconfig;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * A part of a kubeconfig, such as a cluster or a user. It is a tree, because Jackson takes longer
 * to inspect fabric8's classes for a kubeconfig than the API server takes to answer.
 *
 * @param file the file that relative paths start from
 */
record Section(JsonNode tree, Path file) {

  /** A field's part; empty if it is missing or null. */
  Optional<Section> section(String field) {
    return tree.optional(field).filter(it -> !it.isNull()).map(it -> new Section(it, file));
  }

  /** A field's text, unless that is empty. */
  Optional<String> text(String field) {
    return section(field).map(Section::text).filter(text -> !text.isEmpty());
  }

  /** This part as a text. */
  String text() {
    return tree.isNull() ? "" : tree.asString("");
  }

  boolean flag(String field) {
    return text(field).map(Boolean::parseBoolean).orElse(false);
  }

  Optional<Path> path(String field) {
    return text(field).map(path -> file.toAbsolutePath().resolveSibling(path).normalize());
  }

  List<Section> list(String field) {
    return tree.path(field).valueStream().map(it -> new Section(it, file)).toList();
  }

  List<String> texts(String field) {
    return section(field).map(Section::texts).orElse(List.of());
  }

  /** This part as a list of texts. */
  List<String> texts() {
    return tree.valueStream().map(it -> new Section(it, file).text()).toList();
  }

  <T> Map<String, T> map(String field, Function<Section, T> value) {
    Map<String, T> map = new LinkedHashMap<>();
    tree.path(field).forEachEntry((key, it) -> map.put(key, value.apply(new Section(it, file))));
    return map;
  }

  /** The first item of a list that has this name. */
  Optional<Section> named(String list, String name) {
    return list(list).stream().filter(it -> it.text("name").orElse("").equals(name)).findFirst();
  }

  /** Only the file, because a field may be a secret. */
  @Override
  public String toString() {
    return "a section of " + file;
  }
}
