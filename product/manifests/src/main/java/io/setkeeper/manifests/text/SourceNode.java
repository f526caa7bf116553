package io.setkeeper.manifests.text;

import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/**
 * A part of a document that knows its place in the text: from its first character to behind its
 * last one, without the comments and blank lines that follow it.
 */
sealed interface SourceNode {
  int from();

  int to();

  /** A text, a number, a truth value or nothing. */
  record Scalar(int from, int to, ScalarStyle style, JsonNode value) implements SourceNode {
    /** Whether it is a text in lines of its own, after a | or a >. */
    boolean isBlockText() {
      return style == ScalarStyle.LITERAL || style == ScalarStyle.FOLDED;
    }
  }

  /**
   * A list.
   *
   * @param flow whether it is in brackets
   */
  record Sequence(int from, int to, boolean flow, List<SourceNode> items) implements SourceNode {}

  /**
   * A mapping.
   *
   * @param flow whether it is in braces
   */
  record Mapping(int from, int to, boolean flow, List<Entry> entries) implements SourceNode {
    /** The entry with a key. If a key is there twice, its last value counts, as for kubectl. */
    Optional<Entry> entry(String name) {
      return entries.reversed().stream().filter(e -> e.isNamed(name)).findFirst();
    }
  }

  /** The name of another node (*), which stands for its content. */
  record Alias(int from, int to, SourceNode target) implements SourceNode {}

  /**
   * A key with its value.
   *
   * @param merges whether the key is a &lt;&lt;, which adds the entries of its value
   */
  record Entry(SourceNode key, String name, boolean merges, SourceNode value) {
    boolean isNamed(String wanted) {
      return !merges && name.equals(wanted);
    }
  }

  /**
   * The node at a path below this one.
   *
   * @throws SyntaxException if its text is elsewhere
   */
  default SourceNode at(JsonPointer path) {
    if (path.matches()) {
      return this;
    }
    return switch (this) {
      case Mapping mapping ->
          mapping
              .entry(path.getMatchingProperty())
              .orElseThrow(
                  () -> new SyntaxException(from(), "its entries come from elsewhere (<<)"))
              .value()
              .at(path.tail());
      case Sequence list -> list.items().get(path.getMatchingIndex()).at(path.tail());
      case Alias alias ->
          throw new SyntaxException(from(), "it is written elsewhere, behind an anchor (&)");
      case Scalar scalar -> throw new IllegalArgumentException("there is no " + path);
    };
  }
}
