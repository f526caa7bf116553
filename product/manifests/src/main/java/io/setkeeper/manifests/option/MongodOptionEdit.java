package io.setkeeper.manifests.option;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.Edit;
import java.util.List;
import java.util.Optional;

/**
 * The edits of the object in which an option of mongod is written.
 *
 * @param configMap the name of that ConfigMap; empty if the object is the StatefulSet
 */
public record MongodOptionEdit(Optional<String> configMap, List<Edit.Within> edits) {
  /** The same as a step in the manifests of a set. */
  public Step step(DeclaredSet set, Bundle bundle, String what, String why) {
    Item item =
        configMap.flatMap(name -> bundle.find("ConfigMap", name, set.item())).orElse(set.item());
    return new Step(item, List.copyOf(edits), what, why);
  }
}
