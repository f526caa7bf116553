package io.setkeeper.manifests.text;

import io.setkeeper.manifests.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** The comments that an object of a new file gets above its fields. */
public final class FieldComments {
  private final ObjectText object;
  private final SourceNode root;
  private final List<Splice> comments = new ArrayList<>();

  public FieldComments(ObjectText object) {
    this.object = object;
    this.root = Draft.of(object).root();
  }

  /**
   * Adds a comment above an entry of a mapping, or above the item of a list that has this name or
   * this text. It does nothing if there is none.
   */
  public FieldComments above(JsonPointer parent, String name, String comment) {
    start(parent, name)
        .ifPresent(start -> {
          Lines lines = new Lines(object.text());
          String before = lines.before(start);
          int indent = before.length() - before.stripLeading().length();
          int line = lines.startOfLine(start);
          comments.add(new Splice(line, line, Yaml.comment(comment).indent(indent)));
        });
    return this;
  }

  private Optional<Integer> start(JsonPointer parent, String name) {
    JsonNode content = object.tree().at(parent);
    if (content.has(name) && root.at(parent) instanceof SourceNode.Mapping mapping) {
      return mapping.entry(name).map(it -> it.key().from());
    }
    for (int i = 0; content.isArray() && i < content.size(); i++) {
      JsonNode item = content.get(i);
      if (name.equals(item.isString() ? item.asString() : Json.text(item, "name"))) {
        return Optional.of(root.at(parent.appendIndex(i)).from());
      }
    }
    return Optional.empty();
  }

  /** The object's text with the comments. */
  public String text() {
    return Splice.apply(object.text(), comments);
  }
}
