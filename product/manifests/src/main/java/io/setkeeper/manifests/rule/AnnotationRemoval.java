package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.text.Edit;
import java.util.Optional;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** The removal of annotations. */
final class AnnotationRemoval {
  private AnnotationRemoval() {}

  /**
   * The edit that removes an annotation, or the whole map of annotations if it is the only one.
   * Empty if there is no annotation of that name.
   */
  static Optional<Edit> remove(Item item, JsonPointer metadata, String name) {
    JsonPointer all = metadata.appendProperty("annotations");
    JsonNode annotations = item.tree().at(all);
    if (!annotations.has(name)) {
      return Optional.empty();
    }
    return Optional.of(new Edit.Remove(annotations.size() == 1 ? all : all.appendProperty(name)));
  }
}
