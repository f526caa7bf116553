package io.setkeeper.manifests.model;

import io.setkeeper.manifests.text.Edit;
import java.util.List;
import java.util.Optional;

/**
 * A change that has to be made.
 *
 * @param edits applied one after the other; their paths start at the object
 * @param what the change, in one line
 * @param why the reason, in one line
 * @param added the object that it adds, beginning with its kind and name
 */
public record Step(Item item, List<Edit> edits, String what, String why, Optional<String> added) {
  public Step(Item item, List<Edit> edits, String what, String why) {
    this(item, edits, what, why, Optional.empty());
  }

  /** Copies the list. */
  public Step {
    edits = List.copyOf(edits);
  }

  /** A step with a single edit. */
  public static Step of(Item item, Edit edit, String what, String why) {
    return new Step(item, List.of(edit), what, why);
  }

  /** A step that adds an object beside an item. Only the full report has the detail, if any. */
  public static Step adding(Item item, String yaml, String object, String detail, String why) {
    String what = "adds " + object + (detail.isEmpty() ? "" : ", " + detail);
    return new Step(
        item, List.of(new Edit.AddObjects(List.of(yaml))), what, why, Optional.of(object));
  }
}
