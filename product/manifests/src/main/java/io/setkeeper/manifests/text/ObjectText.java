package io.setkeeper.manifests.text;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.PodSelector;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * An object in a file: its text, and what the text means. Immutable. Two of them are never equal,
 * even if their texts are.
 */
public final class ObjectText implements Part {
  private final String text;
  private final Form form;
  private final JsonNode tree;

  // Kept, because rules look for objects by these all the time.
  private final String kind;
  private final String name;
  private final String namespace;
  private final Optional<Map<String, String>> selector;

  /** The draft that has produced it, so that the next edit need not parse the text again. */
  private final Optional<Draft> draft;

  ObjectText(String text, Form form, JsonNode tree) {
    this(text, form, tree, Optional.empty());
  }

  ObjectText(Draft draft) {
    this(draft.text(), draft.form(), draft.tree(), Optional.of(draft));
  }

  private ObjectText(String text, Form form, JsonNode tree, Optional<Draft> draft) {
    this.draft = draft;
    this.text = text;
    this.form = form;
    this.tree = tree;
    this.kind = Json.text(tree, "kind");
    this.name = Json.name(tree);
    this.namespace = Json.namespace(tree);
    this.selector = PodSelector.of(kind, tree).map(Map::copyOf);
  }

  @Override
  public String text() {
    return text;
  }

  Form form() {
    return form;
  }

  Optional<Draft> draft() {
    return draft;
  }

  /** The object's content. */
  public JsonNode tree() {
    return tree;
  }

  /** The object's kind; empty if it has none. */
  public String kind() {
    return kind;
  }

  /** The object's name; empty if it has none. */
  public String name() {
    return name;
  }

  /** The object's namespace; empty if it names none. */
  public String namespace() {
    return namespace;
  }

  /** The labels by which the object selects pods; see {@link PodSelector}. */
  public Optional<Map<String, String>> selector() {
    return selector;
  }

  /** The place in the text where the object begins, or the dash before it. */
  int start() {
    return form == Form.NO_TEXT ? 0 : Draft.of(this).root().from();
  }

  /** The fault of an object that can't be changed alone. */
  static SyntaxException shared() {
    return new SyntaxException(
        0, "the items of this List share parts by anchors (&) and aliases (*)");
  }
}
