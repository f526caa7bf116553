package io.setkeeper.manifests.text;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** A change to one object, or beside it. */
public sealed interface Edit {
  /** A change to the text of an object. Its paths start at the object. */
  sealed interface Within extends Edit {
    /** The object's content after the change. */
    default JsonNode applied(JsonNode object) {
      JsonNode changed = object.deepCopy();
      TreeEdits.apply(changed, this);
      return changed;
    }
  }

  /**
   * Adds entries to a mapping.
   *
   * @param entries in YAML, with comments where they help
   * @param before the key before which they are added; without such a key, they are added at the
   *     end
   */
  record Put(JsonPointer mapping, String entries, Optional<String> before) implements Within {}

  /**
   * Adds an item at the end of a list.
   *
   * @param item in YAML
   */
  record Append(JsonPointer list, String item) implements Within {}

  /**
   * Adds an item to a list, before the one that has this place now.
   *
   * @param item in YAML
   */
  record Insert(JsonPointer at, String item) implements Within {}

  /** Removes an entry from a mapping, or an item from a list. */
  record Remove(JsonPointer at) implements Within {}

  /** Replaces a text or a number. Its quotes stay as they are. */
  record Replace(JsonPointer at, JsonNode value) implements Within {}

  /** Replaces every match within a text. The rest of the text stays as it is. */
  record Rewrite(JsonPointer at, Pattern what, String by) implements Within {}

  /**
   * Moves an item from its list to the end of another one.
   *
   * @param mapping the mapping that contains both lists
   * @param list the key of the other list; if there is none, it is created before the item's own
   *     list
   */
  record Move(JsonPointer item, JsonPointer mapping, String list) implements Within {}

  /**
   * Adds separate objects before this one.
   *
   * @param objects each in YAML
   */
  record AddObjects(List<String> objects) implements Edit {
    /** Copies the list. */
    public AddObjects {
      objects = List.copyOf(objects);
    }
  }

  /** Removes the whole object. */
  record Drop() implements Edit {}
}
