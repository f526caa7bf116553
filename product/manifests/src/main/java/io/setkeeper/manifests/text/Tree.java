package io.setkeeper.manifests.text;

import io.setkeeper.manifests.text.SourceNode.Alias;
import io.setkeeper.manifests.text.SourceNode.Entry;
import io.setkeeper.manifests.text.SourceNode.Mapping;
import io.setkeeper.manifests.text.SourceNode.Scalar;
import io.setkeeper.manifests.text.SourceNode.Sequence;
import java.util.LinkedHashMap;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The content of nodes as a JSON tree, as kubectl makes it. An alias becomes a copy of what it
 * refers to, and a merge key (&lt;&lt;) becomes the entries that it refers to. Used once.
 */
final class Tree {
  /**
   * More copies than any manifest has. Aliases of aliases can expand a few lines to any number of
   * nodes.
   */
  private static final int MOST_COPIES = 100_000;

  private final Consumer<Entry> repeated;
  private int aliases;
  private int copies;

  private Tree(Consumer<Entry> repeated) {
    this.repeated = repeated;
  }

  /**
   * The content of a node.
   *
   * @throws SyntaxException if aliases expand to too many nodes
   */
  static JsonNode of(SourceNode node) {
    return of(node, key -> {});
  }

  /**
   * The same.
   *
   * @param repeated receives each entry whose key its mapping has already
   */
  static JsonNode of(SourceNode node, Consumer<Entry> repeated) {
    return new Tree(repeated).tree(node);
  }

  /** The content of a piece of YAML that this module has written. */
  static JsonNode of(String yaml) {
    return of(new NodeReader(yaml).read().root().orElseThrow());
  }

  private JsonNode tree(SourceNode node) {
    if (aliases > 0 && ++copies > MOST_COPIES) {
      throw new SyntaxException(node.from(), "its aliases (*) expand to too many nodes");
    }
    return switch (node) {
      case Scalar scalar -> scalar.value();
      case Sequence list -> {
        ArrayNode array = JsonNodeFactory.instance.arrayNode(list.items().size());
        list.items().forEach(item -> array.add(tree(item)));
        yield array;
      }
      case Mapping mapping -> {
        // Sized, because large files consist of small mappings.
        ObjectNode object =
            new ObjectNode(
                JsonNodeFactory.instance, LinkedHashMap.newLinkedHashMap(mapping.entries().size()));
        mapping.entries().forEach(entry -> add(object, entry, mapping));
        yield object;
      }
      case Alias alias -> {
        aliases++;
        JsonNode copy = tree(alias.target());
        aliases--;
        yield copy;
      }
    };
  }

  /** Adds an entry. If a key is there already, the later value counts, as for kubectl. */
  private void add(ObjectNode object, Entry entry, Mapping mapping) {
    if (entry.merges()) {
      merge(object, entry.value());
      return;
    }
    if (object.has(entry.name()) && !mapping.entries().getFirst().merges()) {
      repeated.accept(entry);
    }
    object.set(entry.name(), tree(entry.value()));
  }

  private void merge(ObjectNode object, SourceNode value) {
    switch (tree(value)) {
      case ObjectNode entries -> object.setAll(entries);
      case ArrayNode several when several.valueStream().allMatch(JsonNode::isObject) -> {
        for (int i = several.size() - 1; i >= 0; i--) { // the first one counts most
          object.setAll((ObjectNode) several.get(i));
        }
      }
      default -> throw new SyntaxException(value.from(), "a merge key (<<) needs a mapping");
    }
  }
}
