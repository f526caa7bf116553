package io.setkeeper.manifests.text;

import io.setkeeper.manifests.text.SourceNode.Alias;
import io.setkeeper.manifests.text.SourceNode.Mapping;
import io.setkeeper.manifests.text.SourceNode.Scalar;
import io.setkeeper.manifests.text.SourceNode.Sequence;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * The reader of a text with one document. Unlike the parser, it takes tabs between words, as
 * kubectl does. Its faults have a place, and name what people overlook.
 */
final class DocumentReader {
  private DocumentReader() {}

  /**
   * Reads a text.
   *
   * @throws SyntaxException if it can't be read
   */
  static NodeReader.Document read(String text) {
    try {
      return new NodeReader(text).read();
    } catch (YamlEngineException e) {
      String spaced = withoutTabs(text);
      if (spaced.equals(text)) {
        throw fault(text, e);
      }
      try {
        return read(text, spaced);
      } catch (YamlEngineException other) {
        throw fault(text, e);
      }
    }
  }

  /**
   * Reads a text twice: with spaces in the place of tabs, to find the scalars, and again with their
   * tabs.
   */
  private static NodeReader.Document read(String text, String spaced) {
    StringBuilder tabs = new StringBuilder(spaced);
    Lines lines = new Lines(text);
    Consumer<Scalar> restore =
        scalar -> {
          int to = scalar.isBlockText() ? lines.endOfLine(scalar.to()) : scalar.to();
          tabs.replace(scalar.from(), to, text.substring(scalar.from(), to));
        };
    new NodeReader(spaced).read().root().ifPresent(root -> scalars(root, restore));
    return new NodeReader(tabs.toString()).read();
  }

  static void scalars(SourceNode node, Consumer<Scalar> found) {
    switch (node) {
      case Scalar scalar -> found.accept(scalar);
      case Sequence list -> list.items().forEach(item -> scalars(item, found));
      case Mapping mapping ->
          mapping
              .entries()
              .forEach(entry -> {
                scalars(entry.key(), found);
                scalars(entry.value(), found);
              });
      case Alias alias -> {}
    }
  }

  /** The text with spaces in the place of tabs, except for those that indent lines of YAML. */
  private static String withoutTabs(String text) {
    boolean json = text.stripLeading().startsWith("{");
    StringBuilder spaced = new StringBuilder(text);
    boolean indents = !json;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\n' || c == '\r') {
        indents = !json;
      } else if (c == '\t' && !indents) {
        spaced.setCharAt(i, ' ');
      } else if (c != '\t' && c != ' ') {
        indents = false;
      }
    }
    return spaced.toString();
  }

  private static SyntaxException fault(String text, YamlEngineException e) {
    return switch (e) {
      case MarkedYamlEngineException marked -> {
        int point = marked.getProblemMark().map(mark -> mark.getIndex()).orElse(0);
        int at = text.offsetByCodePoints(0, Math.min(point, text.codePointCount(0, text.length())));
        yield new SyntaxException(
            at, SyntaxHints.in(text, at).orElse(String.valueOf(marked.getProblem())));
      }
      case ReaderException strange ->
          new SyntaxException(
              text.offsetByCodePoints(0, strange.getPosition()),
              "the character U+%04X is not allowed".formatted(strange.getCodePoint()));
      default ->
          new SyntaxException(0, String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
    };
  }
}
