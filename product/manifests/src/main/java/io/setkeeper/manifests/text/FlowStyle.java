package io.setkeeper.manifests.text;

import io.setkeeper.manifests.text.SourceNode.Entry;
import io.setkeeper.manifests.text.SourceNode.Mapping;
import io.setkeeper.manifests.text.SourceNode.Sequence;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The edits of mappings and lists in braces and brackets: JSON, and YAML's flow style. */
record FlowStyle(Lines lines) {
  /** A part of a collection: an item, or an entry with its key. */
  private record Part(int from, int to) {
    static List<Part> of(Mapping mapping) {
      return mapping.entries().stream().map(e -> new Part(e.key().from(), e.value().to())).toList();
    }

    static List<Part> of(Sequence list) {
      return list.items().stream().map(item -> new Part(item.from(), item.to())).toList();
    }
  }

  Splice put(Mapping mapping, JsonNode entries, Optional<String> before) {
    List<Part> parts = Part.of(mapping);
    Function<String, String> text =
        between ->
            entries.properties().stream()
                .map(e -> JsonWriter.key(e.getKey()) + value(e.getValue(), between))
                .collect(Collectors.joining("," + between));
    Optional<Entry> next = before.flatMap(mapping::entry);
    if (next.isPresent()) {
      String between = between(parts);
      int at = next.get().key().from();
      return new Splice(at, at, text.apply(between) + "," + between);
    }
    return atEnd(mapping, parts, text);
  }

  Splice append(Sequence list, JsonNode item) {
    return atEnd(list, Part.of(list), between -> value(item, between));
  }

  Splice insert(Sequence list, int index, JsonNode item) {
    int at = list.items().get(index).from();
    return new Splice(at, at, value(item, between(at)) + "," + between(at));
  }

  /** Adds an item that is already written as text. */
  Splice appendText(Sequence list, String item) {
    return atEnd(list, Part.of(list), between -> item);
  }

  Splice remove(Mapping mapping, String key) {
    Entry entry = mapping.entry(key).orElseThrow();
    return remove(Part.of(mapping), mapping.entries().indexOf(entry));
  }

  Splice remove(Sequence list, int index) {
    return remove(Part.of(list), index);
  }

  private static Splice remove(List<Part> parts, int index) {
    Part part = parts.get(index);
    if (index + 1 < parts.size()) {
      return new Splice(part.from(), parts.get(index + 1).from(), "");
    }
    return new Splice(index > 0 ? parts.get(index - 1).to() : part.from(), part.to(), "");
  }

  String text(Sequence list, int index) {
    SourceNode item = list.items().get(index);
    return lines.text().substring(item.from(), item.to());
  }

  private Splice atEnd(SourceNode collection, List<Part> parts, Function<String, String> text) {
    if (parts.isEmpty()) {
      int inside = collection.from() + 1;
      return new Splice(inside, inside, text.apply(" "));
    }
    int end = parts.getLast().to();
    String between = between(parts);
    return new Splice(end, end, "," + between + text.apply(between));
  }

  private String between(List<Part> parts) {
    return between(parts.getLast().from());
  }

  /** The text between a comma and the next part: a blank, or a new line if each part has one. */
  String between(int part) {
    String before = lines.before(part);
    return before.isBlank() ? "\n" + before : " ";
  }

  static String value(JsonNode tree, String between) {
    return between.startsWith("\n")
        ? JsonWriter.lines(tree, between.substring(1))
        : JsonWriter.line(tree);
  }
}
