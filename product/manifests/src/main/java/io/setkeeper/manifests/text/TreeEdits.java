package io.setkeeper.manifests.text;

import java.util.Optional;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The same edits on trees. They give the content that a text must have after its edit. */
final class TreeEdits {
  private TreeEdits() {}

  /** Applies an edit to a tree, in place. */
  static void apply(JsonNode root, Edit.Within edit) {
    switch (edit) {
      case Edit.Put(var mapping, var entries, var before) ->
          object(root, mapping).setAll((ObjectNode) Tree.of(entries));
      case Edit.Append(var list, var item) -> ((ArrayNode) root.at(list)).add(Tree.of(item));
      case Edit.Insert(var at, var item) ->
          ((ArrayNode) root.at(at.head())).insert(at.last().getMatchingIndex(), Tree.of(item));
      case Edit.Remove(var at) -> remove(root, at);
      case Edit.Replace(var at, var value) -> set(root, at, value);
      case Edit.Rewrite(var at, var what, var by) ->
          set(root, at, StringNode.valueOf(what.matcher(root.at(at).asString()).replaceAll(by)));
      case Edit.Move(var item, var mapping, var list) -> {
        JsonNode moved = remove(root, item);
        ObjectNode parent = object(root, mapping);
        Optional<ArrayNode> there =
            Optional.ofNullable(parent.get(list)).map(ArrayNode.class::cast);
        there.orElseGet(() -> parent.putArray(list)).add(moved);
      }
    }
  }

  private static ObjectNode object(JsonNode root, JsonPointer at) {
    return (ObjectNode) root.at(at);
  }

  private static JsonNode remove(JsonNode root, JsonPointer at) {
    JsonNode parent = root.at(at.head());
    JsonPointer last = at.last();
    return switch (parent) {
      case ArrayNode list -> list.remove(last.getMatchingIndex());
      default -> ((ObjectNode) parent).remove(last.getMatchingProperty());
    };
  }

  private static void set(JsonNode root, JsonPointer at, JsonNode value) {
    JsonNode parent = root.at(at.head());
    JsonPointer last = at.last();
    switch (parent) {
      case ArrayNode list -> list.set(last.getMatchingIndex(), value);
      default -> ((ObjectNode) parent).set(last.getMatchingProperty(), value);
    }
  }
}
