package io.setkeeper.manifests.model;

import io.setkeeper.manifests.text.Edit;
import java.util.List;

/**
 * A change that has to be made.
 *
 * @param edits applied one after the other; their paths start at the object
 * @param what the change, in one line
 * @param why the reason, in one line
 */
public record Step(Item item, List<Edit> edits, String what, String why) {
  /** Copies the list. */
  public Step {
    edits = List.copyOf(edits);
  }

  /** A step with a single edit. */
  public static Step of(Item item, Edit edit, String what, String why) {
    return new Step(item, List.of(edit), what, why);
  }
}
