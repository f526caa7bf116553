package io.setkeeper.manifests.modernize;

import io.setkeeper.core.diagnostic.Diagnostic;
import java.util.List;

/**
 * The result of modernizing files.
 *
 * @param files in the order of the sources, and with their names; the text is empty if all objects
 *     of a source were removed
 * @param changes in the order in which they were made
 * @param notes what the user should know or do
 * @param findings what the checks find in the result
 */
public record Result(
    List<Source> files, List<ObjectChange> changes, List<Note> notes, List<Diagnostic> findings) {
  /** Copies the lists. */
  public Result {
    files = List.copyOf(files);
    changes = List.copyOf(changes);
    notes = List.copyOf(notes);
    findings = List.copyOf(findings);
  }
}
