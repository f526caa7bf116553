package io.setkeeper.manifests.text;

import io.setkeeper.manifests.text.SourceNode.Alias;
import io.setkeeper.manifests.text.SourceNode.Mapping;
import io.setkeeper.manifests.text.SourceNode.Scalar;
import io.setkeeper.manifests.text.SourceNode.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * The edits of an object as replacements of characters in its text.
 *
 * @param object its node, at which the paths of the edits begin
 */
record TextEdits(Lines lines, SourceNode object, BlockStyle block, FlowStyle flow) {
  static TextEdits of(String text, SourceNode root, SourceNode object) {
    Lines lines = new Lines(text);
    return new TextEdits(lines, object, new BlockStyle(lines, root), new FlowStyle(lines));
  }

  List<Splice> splices(Edit.Within edit) {
    return switch (edit) {
      case Edit.Put(var at, var entries, var before) -> List.of(put(at, entries, before));
      case Edit.Append(var at, var item) -> List.of(append(at, item));
      case Edit.Insert(var at, var item) -> List.of(insert(at, item));
      case Edit.Remove(var at) -> List.of(remove(at));
      case Edit.Replace(var at, var value) -> List.of(replace(at, value));
      case Edit.Rewrite rewrite -> rewrite(rewrite);
      case Edit.Move(var item, var mapping, var list) ->
          new ItemMoves(lines, block, flow)
              .move(
                  mapping(mapping),
                  item.head().last().getMatchingProperty(),
                  item.last().getMatchingIndex(),
                  list);
    };
  }

  /**
   * Other ways to make a rewrite, for a scalar that is not written as it reads: YAML folds its
   * lines, or it has escapes. The first way keeps the other lines, the second writes the scalar
   * again.
   *
   * @param value the scalar's value after the rewrite
   */
  List<List<Splice>> otherWays(Edit.Rewrite rewrite, JsonNode value) {
    String text = lines.text();
    List<Splice> withLineEnds = new ArrayList<>();
    for (Splice splice : rewrite(rewrite)) {
      int from = splice.from();
      while (splice.by().isEmpty() && from > 0 && Character.isWhitespace(text.charAt(from - 1))) {
        from--;
      }
      withLineEnds.add(new Splice(from, splice.to(), splice.by()));
    }
    SourceNode node = written(rewrite.at());
    if (!(node instanceof Scalar scalar && scalar.isBlockText())) {
      return List.of(withLineEnds, List.of(new Splice(node.from(), node.to(), value.toString())));
    }
    // A comment after the | or > would be lost with the scalar.
    return text.substring(node.from(), lines.endOfLine(node.from())).contains("#")
        ? List.of(withLineEnds)
        : List.of(withLineEnds, List.of(replace(rewrite.at(), value)));
  }

  private Splice put(JsonPointer at, String entries, Optional<String> before) {
    Mapping mapping = mapping(at);
    return mapping.flow()
        ? flow.put(mapping, Tree.of(entries), before)
        : block.put(mapping, entries, before);
  }

  private Splice append(JsonPointer at, String item) {
    if (!(written(at) instanceof Sequence list)) {
      throw new IllegalArgumentException("no list: " + at);
    }
    return list.flow() ? flow.append(list, Tree.of(item)) : block.append(list, item);
  }

  private Splice insert(JsonPointer at, String item) {
    if (!(written(at.head()) instanceof Sequence list)) {
      throw new IllegalArgumentException("no list: " + at.head());
    }
    int index = at.last().getMatchingIndex();
    return list.flow() ? flow.insert(list, index, Tree.of(item)) : block.insert(list, index, item);
  }

  private Splice remove(JsonPointer at) {
    JsonPointer last = at.last();
    return switch (written(at.head())) {
      case Sequence list when list.flow() -> flow.remove(list, last.getMatchingIndex());
      case Sequence list -> block.remove(list, last.getMatchingIndex());
      case Mapping mapping when mapping.flow() -> flow.remove(mapping, last.getMatchingProperty());
      case Mapping mapping -> block.remove(mapping, last.getMatchingProperty());
      default -> throw new IllegalArgumentException("there is no " + at);
    };
  }

  private Splice replace(JsonPointer at, JsonNode value) {
    SourceNode node = written(at);
    if (!(node instanceof Scalar scalar)) {
      throw new IllegalArgumentException("no text: " + at);
    }
    if (scalar.isBlockText()) {
      String raw = lines.text().substring(scalar.from(), scalar.to());
      return new Splice(scalar.from(), scalar.to(), LiteralText.of(value.asString(), raw));
    }
    String blank = scalar.from() == scalar.to() ? " " : "";
    return new Splice(scalar.from(), scalar.to(), blank + Scalars.write(value, scalar.style()));
  }

  /** A replacement for each match, so that everything between them stays. */
  private List<Splice> rewrite(Edit.Rewrite rewrite) {
    SourceNode node = written(rewrite.at());
    Matcher matcher = rewrite.what().matcher(lines.text().substring(node.from(), node.to()));
    List<Splice> splices = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    int end = 0;
    while (matcher.find()) {
      int start = text.length() + matcher.start() - end;
      matcher.appendReplacement(text, rewrite.by());
      end = matcher.end();
      splices.add(
          new Splice(node.from() + matcher.start(), node.from() + end, text.substring(start)));
    }
    return splices;
  }

  private Mapping mapping(JsonPointer at) {
    if (written(at) instanceof Mapping mapping) {
      return mapping;
    }
    throw new IllegalArgumentException("no mapping: " + at);
  }

  /** The node at a path, which has to be written there. */
  private SourceNode written(JsonPointer at) {
    SourceNode node = object.at(at);
    if (node instanceof Alias) {
      throw new SyntaxException(node.from(), "it is written elsewhere, behind an anchor (&)");
    }
    return node;
  }

  /** The writer of texts in lines of their own, after a {@code |}. */
  private static final class LiteralText {
    /**
     * A text in place of another one, with the same indentation. Without exactly one line feed at
     * its end it is written in quotes, which keeps every character.
     *
     * @param before the other text as it is written, from its {@code |} or {@code >} on
     */
    static String of(String text, String before) {
      if (!text.endsWith("\n") || text.endsWith("\n\n") || text.startsWith(" ")) {
        return StringNode.valueOf(text).toString();
      }
      String indent =
          before
              .lines()
              .skip(1)
              .filter(line -> !line.isBlank())
              .findFirst()
              .map(line -> line.substring(0, line.length() - line.stripLeading().length()))
              .orElse("  ");
      return text.lines()
          .map(line -> line.isBlank() ? "" : indent + line)
          .collect(Collectors.joining("\n", "|\n", ""));
    }
  }
}
