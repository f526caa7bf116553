package io.setkeeper.manifests.text;

import io.setkeeper.manifests.json.Json;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The fields that a document must have. The edit of a file, the request to the API server, the
 * printed change and the findings of {@code check --context} are all derived from it.
 */
public final class Patch {
  private final JsonNode original;
  private final ObjectNode result;
  private final Set<JsonPointer> fields = new LinkedHashSet<>();

  /** An empty patch of a document. */
  public Patch(JsonNode original) {
    this.original = original;
    this.result = (ObjectNode) original.deepCopy();
  }

  /** Sets a field. A missing node removes it, and a mapping that has no other entry. */
  public void set(JsonPointer field, JsonNode value) {
    if (!value.isMissingNode() || !result.at(field).isMissingNode()) {
      fields.add(field);
      write(result, field, value);
    }
  }

  /** Sets a list, or removes it if it has no items. */
  public void set(JsonPointer field, List<? extends JsonNode> items) {
    if (!items.isEmpty()) {
      set(field, Json.array().addAll(items));
    } else if (!result.at(field).isEmpty()) {
      set(field, MissingNode.getInstance());
    }
  }

  /** Gives a field its value in another document. A field that the other one lacks stays. */
  public void copy(JsonPointer field, JsonNode from) {
    if (!from.at(field).isMissingNode()) {
      set(field, from.at(field));
    }
  }

  /** Copies those entries of a mapping that the document declares. An apply keeps the others. */
  public void refresh(String mapping, Predicate<String> keys, JsonNode live) {
    original.at(mapping).propertyNames().stream()
        .filter(keys)
        .map(JsonPointer.compile(mapping)::appendProperty)
        .forEach(field -> set(field, live.at(field)));
  }

  private static void write(ObjectNode root, JsonPointer field, JsonNode value) {
    ObjectNode parent = root.withObject(field.head(), JsonNode.OverwriteMode.ALL, true);
    String key = field.last().getMatchingProperty();
    if (!value.isMissingNode()) {
      parent.set(key, value.deepCopy());
    } else if (parent.without(key).isEmpty() && !field.head().matches()) {
      write(root, field.head(), value);
    }
  }

  public JsonNode original() {
    return original;
  }

  /** The fields that it sets or removes, including those that were right already. */
  public List<JsonPointer> fields() {
    return List.copyOf(fields);
  }

  /** The patched document. */
  public JsonNode result() {
    return result;
  }

  /** Whether the document differs from the result. */
  public boolean changes() {
    return !Json.same(original, result);
  }

  /** The fields that get another value, or are removed. */
  public List<JsonPointer> changedFields() {
    return fields.stream().filter(it -> !Json.same(original.at(it), result.at(it))).toList();
  }

  /** The change as a strategic merge patch. Lists are replaced, so that they keep their order. */
  public ObjectNode forApiServer() {
    ObjectNode request = Json.object();
    for (JsonPointer field : changedFields()) {
      // Only lists of named items are merged. Elsewhere, the directive would become an item.
      if (copyTo(request, field) instanceof ArrayNode list
          && list.path(0).has("name")
          && !original.at(field).isEmpty()) {
        list.insertObject(0).put("$patch", "replace");
      }
    }
    return request;
  }

  /**
   * Copies a field to a partial document, with the names of the list items on its path.
   *
   * @return the copy; that of a removed field is a null node
   */
  public JsonNode copyTo(ObjectNode partial, JsonPointer field) {
    return copy(result, partial, field);
  }

  private static JsonNode copy(JsonNode from, ObjectNode to, JsonPointer field) {
    String key = field.getMatchingProperty();
    JsonNode value = from.path(key);
    if (field.tail().matches()) {
      to.set(key, value.isMissingNode() ? to.nullNode() : value.deepCopy());
      return to.get(key);
    }
    if (value.isArray()) {
      JsonNode item = value.path(field.tail().getMatchingIndex());
      return copy(item, itemLike(item, Json.list(to, key)), field.tail().tail());
    }
    return copy(value, Json.with(to, key), field.tail());
  }

  private static ObjectNode itemLike(JsonNode item, ArrayNode list) {
    String name = TreeDiff.identity(item);
    for (JsonNode present : list) {
      if (TreeDiff.identity(present).equals(name)) {
        return (ObjectNode) present;
      }
    }
    if (item.has("name")) {
      return list.addObject().put("name", name);
    }
    // PVC templates have no merge key, so each one is printed in full.
    ObjectNode pvc = ((ObjectNode) item).deepCopy().retain("metadata", "spec");
    Json.with(pvc, "metadata").remove("creationTimestamp");
    list.add(pvc);
    return pvc;
  }

  /** The edits of the document's text. */
  public List<Edit.Within> edits() {
    return TreeDiff.between(JsonPointer.empty(), original, result);
  }

  /**
   * Edits that change every field. Trying them shows, before the new values are known, whether the
   * text can be edited: a YAML anchor may prevent it.
   */
  public List<Edit.Within> trialEdits() {
    ObjectNode other = result.deepCopy();
    for (JsonPointer field : fields) {
      if (other.at(field) instanceof ArrayNode list) {
        list.add("trial");
      } else if (other.at(field).isValueNode()) {
        write(other, field, StringNode.valueOf("trial"));
      }
    }
    return TreeDiff.between(JsonPointer.empty(), original, other);
  }
}
