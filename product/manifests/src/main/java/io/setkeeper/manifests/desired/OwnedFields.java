package io.setkeeper.manifests.desired;

import io.setkeeper.manifests.text.Patch;
import java.util.List;
import java.util.function.BiConsumer;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/**
 * Some fields of an object that Setkeeper keeps up to date.
 *
 * @param what their change, in one line
 * @param copy gives a patch the fields of the desired object
 */
public record OwnedFields(String what, String why, BiConsumer<Patch, JsonNode> copy) {
  /** Fields that have the desired value. One that the desired object lacks stays. */
  static OwnedFields at(String what, String why, List<JsonPointer> fields) {
    return new OwnedFields(
        what, why, (patch, desired) -> fields.forEach(it -> patch.copy(it, desired)));
  }

  /** A field that must exist, and whose value the user may change. */
  static OwnedFields ifMissing(String what, String why, JsonPointer field) {
    return new OwnedFields(
        what,
        why,
        (patch, desired) -> {
          if (!patch.original().at(field.head()).isMissingNode()
              && patch.original().at(field).isMissingNode()) {
            patch.copy(field, desired);
          }
        });
  }

  /** The patch that gives an existing object these fields of the desired one. */
  public Patch compare(JsonNode existing, JsonNode desired) {
    Patch patch = new Patch(existing);
    copy.accept(patch, desired);
    return patch;
  }
}
