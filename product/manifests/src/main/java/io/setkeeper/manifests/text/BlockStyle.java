package io.setkeeper.manifests.text;

import io.setkeeper.manifests.text.SourceNode.Entry;
import io.setkeeper.manifests.text.SourceNode.Mapping;
import io.setkeeper.manifests.text.SourceNode.Sequence;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The edits of mappings and lists that have a line for each entry.
 *
 * @param root the root of the text, whose comments are kept
 */
record BlockStyle(Lines lines, SourceNode root) {
  private static final String DASH = "- ";

  Splice put(Mapping mapping, String entries, Optional<String> before) {
    String indent = indent(mapping.entries().getFirst().key().from());
    Optional<Entry> next = before.flatMap(mapping::entry);
    if (next.isEmpty()) {
      int end = lines.endOfLine(mapping.to());
      return new Splice(end, end, "\n" + indented(entries, indent).stripTrailing());
    }
    int key = next.get().key().from();
    if (lines.before(key).isBlank()) {
      int line = lines.withCommentsAbove(key);
      return new Splice(line, line, indented(entries, indent).stripTrailing() + "\n");
    }
    // The key follows the dash of its list item.
    return new Splice(key, key, indented(entries, indent).strip() + "\n" + indent);
  }

  Splice append(Sequence list, String item) {
    int end = lines.endOfLine(list.to());
    return new Splice(end, end, "\n" + item(item, indent(list.from())).stripTrailing());
  }

  /** The comments above the next item stay with it. */
  Splice insert(Sequence list, int index, String item) {
    int at = lines.withCommentsAbove(item(list, index).from());
    return new Splice(at, at, item(item, indent(list.from())));
  }

  /** An item with its dash, in lines of its own. */
  static String item(String yaml, String indent) {
    return indent + DASH + indented(yaml, indent + " ".repeat(DASH.length())).strip() + "\n";
  }

  Splice remove(Mapping mapping, String key) {
    Entry entry = mapping.entry(key).orElseThrow();
    int start = entry.key().from();
    if (lines.before(start).isBlank()) {
      return cut(lines.startOfLine(start), lines.nextLine(entry.value().to()));
    }
    int next = mapping.entries().indexOf(entry) + 1;
    if (next == mapping.entries().size()) {
      throw new SyntaxException(start, "'%s' is the only entry of its list item".formatted(key));
    }
    return new Splice(start, mapping.entries().get(next).key().from(), "");
  }

  Splice remove(Sequence list, int index) {
    ItemLines item = item(list, index);
    return cut(item.from(), item.to());
  }

  /** Removes lines, but keeps their comments. */
  private Splice cut(int from, int to) {
    return new Splice(
        from,
        to,
        Comments.of(lines.text(), root).stream()
            .filter(c -> c.from() >= from && c.to() <= to)
            .map(c -> kept(c, from))
            .collect(Collectors.joining()));
  }

  private String kept(Comments.Comment comment, int from) {
    String text = lines.text();
    int first = comment.from();
    if (!lines.before(first).isBlank()) {
      first = from;
      while (Character.isWhitespace(text.charAt(first))) {
        first++;
      }
    }
    return indent(first) + text.substring(comment.from(), comment.to()) + "\n";
  }

  /** The lines of a list item. */
  record ItemLines(int from, int to) {}

  ItemLines item(Sequence list, int index) {
    SourceNode item = list.items().get(index);
    if (!lines.before(item.from()).matches("\\s*-\\s+")) {
      throw new SyntaxException(item.from(), "the item does not follow a dash of its own");
    }
    return new ItemLines(lines.startOfLine(item.from()), lines.nextLine(item.to()));
  }

  String indent(int offset) {
    return " ".repeat(lines.column(offset));
  }

  static String indented(String text, String indent) {
    return text.lines().map(l -> l.isBlank() ? "" : indent + l).collect(Collectors.joining("\n"));
  }
}
