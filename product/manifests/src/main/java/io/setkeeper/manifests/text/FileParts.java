package io.setkeeper.manifests.text;

import io.setkeeper.manifests.text.Part.Between;
import io.setkeeper.manifests.text.Part.Form;
import io.setkeeper.manifests.text.SourceNode.Entry;
import io.setkeeper.manifests.text.SourceNode.Mapping;
import io.setkeeper.manifests.text.SourceNode.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The division of a file's text into its objects, and what is between them. */
final class FileParts {
  /** A key that its mapping has already. */
  record Repeated(int offset, String key) {}

  private final List<Part> parts = new ArrayList<>();
  private final List<Repeated> repeated = new ArrayList<>();

  /** The place in the file where the current document begins. */
  private int start;

  /**
   * Reads a file's text, document by document.
   *
   * @throws SyntaxException if it can't be read
   */
  FileParts(String text) {
    Documents.of(text).forEach(this::read);
  }

  List<Part> parts() {
    return parts;
  }

  List<Repeated> repeated() {
    return repeated;
  }

  private void read(String text) {
    int from = 0;
    while (from < text.length()) {
      try {
        NodeReader.Document document = readFrom(text, from);
        Form form = document.end() == text.length() ? Form.DOCUMENT : Form.JSON_IN_ROW;
        add(text.substring(from, from + document.end()), document.root(), form);
        from += document.end();
        start += document.end();
      } catch (SyntaxException fault) {
        throw fault.in(start);
      }
    }
  }

  /** Reads one of the JSON objects in a row, if possible without the text of the later ones. */
  private static NodeReader.Document readFrom(String text, int from) {
    int next = from == 0 ? -1 : text.indexOf("\n{", from);
    if (next >= 0) {
      try {
        return DocumentReader.read(text.substring(from, next + "\n{".length()));
      } catch (SyntaxException _) {
        // That brace may begin an inner object.
      }
    }
    return DocumentReader.read(text.substring(from));
  }

  private void add(String text, Optional<SourceNode> root, Form form) {
    Optional<JsonNode> tree =
        root.map(node -> Tree.of(node, key -> repeated.add(repeated(key))))
            .filter(content -> !content.isNull());
    if (tree.isEmpty()) {
      parts.add(new Between(text));
      return;
    }
    ListText.of(text, root.get(), tree.get())
        .ifPresentOrElse(
            list -> parts.addAll(list.parts()),
            () -> parts.add(new ObjectText(text, form, tree.get())));
  }

  private Repeated repeated(SourceNode.Entry entry) {
    return new Repeated(start + entry.key().from(), entry.name());
  }

  /**
   * A document with a List. Its items are objects of their own, so that an edit reads only one of
   * them again.
   */
  private record ListText(Lines lines, Sequence items, JsonNode trees) {

    /** The List in a document; empty if it has another object. */
    static Optional<ListText> of(String text, SourceNode root, JsonNode tree) {
      if (!tree.path("kind").asString("").endsWith("List") || !(root instanceof Mapping mapping)) {
        return Optional.empty();
      }
      return mapping
          .entry("items")
          .map(Entry::value)
          .filter(Sequence.class::isInstance)
          .map(items -> new ListText(new Lines(text), (Sequence) items, tree.path("items")));
    }

    List<Part> parts() {
      List<Part> parts = new ArrayList<>();
      String text = lines.text();
      int end = 0;
      for (int i = 0; i < items.items().size(); i++) {
        int from = items.flow() ? startInFlow(i) : startInBlock(i);
        if (from > end) {
          parts.add(new Between(text.substring(end, from)));
        }
        end = items.flow() ? items.items().get(i).to() : endInBlock(i);
        Form form = items.flow() ? Form.FLOW_ITEM : Form.ITEM;
        parts.add(new ObjectText(text.substring(from, end), form, trees.get(i)));
      }
      parts.add(new Between(text.substring(end)));
      return text.contains("*") && !isReadable(parts) ? shared() : parts;
    }

    /** The start of an item in braces, with its indentation if it begins a line. */
    private int startInFlow(int index) {
      int from = items.items().get(index).from();
      return lines.before(from).isBlank() ? lines.startOfLine(from) : from;
    }

    /** The start of the line with an item's dash, with the comments above it. */
    private int startInBlock(int index) {
      String dash = " ".repeat(lines.column(items.from())) + "-";
      int line = lines.startOfLine(items.items().get(index).from());
      while (line > 0 && !lines.text().startsWith(dash, line)) {
        line = lines.above(line);
      }
      return lines.withCommentsAbove(line);
    }

    private int endInBlock(int index) {
      return index + 1 < items.items().size()
          ? startInBlock(index + 1)
          : lines.nextLine(items.to());
    }

    /** Whether each object means the same when it is read alone, without the others' anchors. */
    private static boolean isReadable(List<Part> parts) {
      try {
        return parts.stream()
            .allMatch(p -> !(p instanceof ObjectText o) || Draft.of(o).tree().equals(o.tree()));
      } catch (SyntaxException e) {
        return false;
      }
    }

    private List<Part> shared() {
      List<Part> parts = new ArrayList<>();
      trees.forEach(tree -> parts.add(new ObjectText("", Form.NO_TEXT, tree)));
      parts.add(new Between(lines.text()));
      return parts;
    }
  }
}
