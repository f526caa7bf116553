package io.setkeeper.manifests.text;

import io.setkeeper.manifests.text.Part.Form;
import java.util.List;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.databind.JsonNode;

/**
 * An object that is being edited. Each edit is checked at once: the new text must mean what the new
 * tree means, and must still have every comment.
 *
 * @param root the node of the text
 */
record Draft(String text, Form form, SourceNode root, JsonNode tree) {
  /**
   * Begins to edit an object.
   *
   * @throws SyntaxException if it has no text of its own
   */
  static Draft of(ObjectText object) {
    if (object.form() == Form.NO_TEXT) {
      throw ObjectText.shared();
    }
    return object.draft().orElseGet(() -> read(object.text(), object.form()));
  }

  private static Draft read(String text, Form form) {
    SourceNode root = DocumentReader.read(text).root().orElseThrow();
    return new Draft(text, form, root, Tree.of(form.object(root)));
  }

  /**
   * Applies an edit to the object.
   *
   * @throws SyntaxException if this can't be done without changing something else
   */
  Draft apply(Edit.Within edit) {
    TextEdits edits = TextEdits.of(text, root, form.object(root));
    List<Splice> splices = edits.splices(edit);
    JsonNode wanted = edit.applied(tree);
    try {
      return checked(splices, wanted);
    } catch (SyntaxException refusal) {
      if (edit instanceof Edit.Rewrite rewrite) {
        for (List<Splice> other : edits.otherWays(rewrite, wanted.at(rewrite.at()))) {
          try {
            return checked(other, wanted);
          } catch (SyntaxException also) {
            refusal.addSuppressed(also);
          }
        }
      }
      throw refusal;
    }
  }

  private static boolean hasAlias(SourceNode node) {
    return switch (node) {
      case SourceNode.Alias _ -> true;
      case SourceNode.Scalar _ -> false;
      case SourceNode.Sequence list -> list.items().stream().anyMatch(Draft::hasAlias);
      case SourceNode.Mapping map -> map.entries().stream().anyMatch(it -> hasAlias(it.value()));
    };
  }

  private Draft checked(List<Splice> splices, JsonNode wanted) {
    int place = splices.isEmpty() ? root.from() : splices.getFirst().from();
    Draft draft = reread(Splice.apply(text, splices), place);
    if (!draft.tree.equals(wanted)) {
      throw new SyntaxException(
          place,
          hasAlias(root)
              ? "other parts would change with it (for example by an anchor)"
              : "this way of writing it is not supported");
    }
    Comments.lost(text, root, draft.text, draft.root)
        .ifPresent(comment -> {
          throw new SyntaxException(place, "a comment would be lost: " + comment);
        });
    return draft;
  }

  private Draft reread(String edited, int place) {
    try {
      return read(edited, form);
    } catch (SyntaxException | YamlEngineException e) {
      throw new SyntaxException(place, "this way of writing it is not supported");
    }
  }

  ObjectText done() {
    return new ObjectText(this);
  }
}
