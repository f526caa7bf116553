package io.setkeeper.manifests.template;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The ConfigMaps in the namespace of a pod. */
@FunctionalInterface
public interface ConfigMaps {
  /** No ConfigMap can be read. */
  ConfigMaps NONE = name -> Optional.empty();

  /** The ConfigMap of that name; empty if it does not exist or can't be read. */
  Optional<? extends JsonNode> find(String name);
}
