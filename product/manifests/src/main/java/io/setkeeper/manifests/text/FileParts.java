package io.setkeeper.manifests.text;

import io.setkeeper.manifests.text.Part.Between;
import io.setkeeper.manifests.text.Part.Form;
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
    String rest = text;
    Form form = Form.DOCUMENT;
    while (!rest.isEmpty()) {
      try {
        NodeReader.Document document = DocumentReader.read(rest);
        form = document.end() < rest.length() ? Form.JSON_IN_ROW : form;
        add(rest.substring(0, document.end()), document.root(), form);
        rest = rest.substring(document.end());
        start += document.end();
      } catch (SyntaxException fault) {
        throw fault.in(start);
      }
    }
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
}
