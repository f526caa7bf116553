package io.setkeeper.manifests.template;

import java.util.Optional;

/** The files that a container finds in its volumes. */
@FunctionalInterface
public interface ContainerFiles {
  /**
   * A text file.
   *
   * @param configMap the ConfigMap that it comes from; empty if it comes from elsewhere
   * @param key its key there
   */
  record TextFile(String configMap, String key, String text) {}

  /** The file at a path; empty if it is unknown or does not exist. */
  Optional<TextFile> find(String path);
}
