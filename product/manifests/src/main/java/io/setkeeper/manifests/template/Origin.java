package io.setkeeper.manifests.template;

import java.util.List;

/** The place in the manifests where an option of mongod is written. */
public sealed interface Origin {
  /**
   * Items of a container's {@code command} or {@code args}.
   *
   * @param list the name of the list
   */
  record Item(String list, int index) implements Origin {}

  /** A shell script that is an item of {@code command} or {@code args}. */
  record Script(String list, int index) implements Origin {}

  /**
   * An entry of a config file in a ConfigMap.
   *
   * @param path the names of the entry and of the sections around it
   */
  record ConfigFile(String configMap, String key, List<String> path) implements Origin {
    /** Copies the list. */
    public ConfigFile {
      path = List.copyOf(path);
    }
  }

  /** A shell script in a ConfigMap. */
  record MountedScript(String configMap, String key) implements Origin {}

  /** The place, for people. */
  default String described() {
    return switch (this) {
      case Item(String list, int index) -> "its " + list;
      case Script(String list, int index) -> "the script in its " + list;
      case ConfigFile(String configMap, String key, List<String> path) ->
          "%s in ConfigMap %s".formatted(key, configMap);
      case MountedScript(String configMap, String key) ->
          "%s in ConfigMap %s".formatted(key, configMap);
    };
  }
}
