package io.setkeeper.manifests.text;

import io.setkeeper.manifests.text.SourceNode.Entry;
import io.setkeeper.manifests.text.SourceNode.Mapping;
import io.setkeeper.manifests.text.SourceNode.Sequence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The move of an item from one list of a mapping to another, with its layout and comments. */
record ItemMoves(Lines lines, BlockStyle block, FlowStyle flow) {

  /**
   * Moves an item.
   *
   * @param from the key of the item's list
   * @param to the key of the other list, which is created before the first one if it does not exist
   */
  List<Splice> move(Mapping mapping, String from, int index, String to) {
    Entry entry = mapping.entry(from).orElseThrow();
    if (!(entry.value() instanceof Sequence list)) {
      throw new SyntaxException(
          entry.value().from(), "it is written elsewhere, behind an anchor (&)");
    }
    Optional<Sequence> other =
        mapping
            .entry(to)
            .map(Entry::value)
            .filter(Sequence.class::isInstance)
            .map(Sequence.class::cast);
    boolean inBlock = !list.flow() && !mapping.flow();
    if (inBlock && !other.map(Sequence::flow).orElse(false)) {
      return inBlock(entry, list, index, to, other);
    }
    if (list.flow() && other.map(Sequence::flow).orElse(true)) {
      return inFlow(mapping, entry, list, index, to, other);
    }
    throw new SyntaxException(list.from(), "one of its lists is in brackets, another is not");
  }

  private List<Splice> inBlock(
      Entry entry, Sequence list, int index, String to, Optional<Sequence> other) {
    BlockStyle.ItemLines item = block.item(list, index);
    int from = lines.withCommentsAbove(item.from());
    String moved = lines.text().substring(from, item.to()).stripTrailing();
    Splice gone = new Splice(from, item.to(), "");
    int column = lines.column(list.from());
    if (other.isPresent()) {
      int shift = lines.column(other.get().from()) - column;
      int end = lines.endOfLine(other.get().to());
      return List.of(gone, new Splice(end, end, "\n" + shifted(moved, shift)));
    }
    int key = entry.key().from();
    int line = lines.withCommentsAbove(key);
    if (!lines.before(key).isBlank()) {
      throw new SyntaxException(key, "it follows a dash");
    }
    String head = block.indent(key) + to + ":\n";
    return List.of(gone, new Splice(line, line, head + moved + "\n"));
  }

  private static String shifted(String lines, int by) {
    return lines
        .lines()
        .map(l -> by >= 0 ? " ".repeat(by) + l : l.substring(Math.min(-by, leading(l))))
        .collect(Collectors.joining("\n"));
  }

  private static int leading(String line) {
    return line.length() - line.stripLeading().length();
  }

  private List<Splice> inFlow(
      Mapping mapping, Entry entry, Sequence list, int index, String to, Optional<Sequence> other) {
    String item = flow.text(list, index);
    Splice gone = flow.remove(list, index);
    if (other.isPresent()) {
      return List.of(gone, flow.appendText(other.get(), item));
    }
    int start = entry.key().from();
    String made =
        mapping.flow()
            ? JsonWriter.key(to) + "[" + item + "]," + flow.between(start)
            : to + ": [" + item + "]\n" + block.indent(start);
    return List.of(gone, new Splice(start, start, made));
  }
}
