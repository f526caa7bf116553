package io.setkeeper.manifests.drift;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The objects that a namespace has now. */
@FunctionalInterface
public interface LiveNamespace {
  /** The object, if it exists. */
  Optional<ObjectNode> find(Kind kind, String name);

  /** The pod template of a StatefulSet, with the config files of this namespace. */
  default PodTemplate template(JsonNode statefulSet) {
    return new StatefulSetObject(statefulSet).template(name -> find(Kind.CONFIG_MAP, name));
  }
}
