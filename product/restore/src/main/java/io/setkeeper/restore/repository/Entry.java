package io.setkeeper.restore.repository;

import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodReferences;
import java.util.Optional;

/**
 * An entry of a Secret or of a ConfigMap that a pod refers to.
 *
 * @param key empty if the pod refers to the object as a whole
 */
record Entry(Kind kind, String object, String key) {
  static Entry of(PodReferences.Reference to) {
    return new Entry(to.kind(), to.name(), to.key());
  }

  /** The same object as a whole. */
  Entry whole() {
    return with("");
  }

  /** Another entry of the same object. */
  Entry with(String other) {
    return new Entry(kind, object, other);
  }

  /** Reads the value. */
  Optional<String> value(ContainerVariables.Sources sources) {
    return ContainerVariables.data(new ContainerVariables.Source(kind, object, false), sources)
        .map(data -> data.get(key));
  }

  @Override
  public String toString() {
    return "%s/%s%s".formatted(kind.singular(), object, key.isEmpty() ? "" : " (key " + key + ")");
  }
}
