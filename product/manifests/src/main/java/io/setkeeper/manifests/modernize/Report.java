package io.setkeeper.manifests.modernize;

import io.setkeeper.manifests.check.FindingText;
import io.setkeeper.manifests.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** The report on what was changed. */
public final class Report {

  private Report() {}

  /** The format of the report. */
  public enum Format {
    /** A summary of the changes, then the findings and notes. */
    text,
    /** A line for each change with its reason, then the findings and notes. */
    full,
    /** Everything, as JSON. */
    json
  }

  /** The lines of the report. */
  public static List<String> lines(Result result, Format format) {
    if (format == Format.json) {
      return List.of(Json.of(Output.of(result)).toPrettyString());
    }
    List<String> lines = new ArrayList<>();
    if (result.changes().isEmpty()) {
      lines.add(
          result.findings().isEmpty()
              ? "Nothing to change: the manifests suit current Kubernetes versions"
              : "Nothing to change automatically. The findings below need your decision");
    } else if (format == Format.full) {
      result.changes().forEach(change -> lines.add(line(change)));
    } else {
      lines.addAll(summary(result.changes()));
    }
    for (Note note : result.notes()) {
      lines.add("note: " + note.file() + ": " + note.object() + ": " + note.what());
    }
    result.findings().forEach(finding -> lines.addAll(FindingText.lines(finding)));
    return List.copyOf(lines);
  }

  private static String line(ObjectChange change) {
    return "%s: %s: %s (%s)".formatted(change.file(), change.object(), change.what(), change.why());
  }

  private static List<String> summary(List<ObjectChange> changes) {
    Map<String, Integer> changed = new LinkedHashMap<>();
    List<String> added = new ArrayList<>();
    for (ObjectChange change : changes) {
      if (change.added().isPresent()) {
        added.add(change.added().get());
      } else {
        changed.merge(change.object() + " in " + change.file(), 1, Integer::sum);
      }
    }
    List<String> lines = new ArrayList<>();
    changed.forEach((object, count) ->
        lines.add("%s: %d change%s".formatted(object, count, count == 1 ? "" : "s")));
    if (!added.isEmpty()) {
      lines.add("Added: " + String.join(", ", added));
    }
    lines.add("Each change with its reason: --report full");
    return lines;
  }

  /** The report as JSON. The components of these records are a contract with scripts. */
  private record Output(List<ObjectChange> changes, List<Note> notes, List<ObjectNode> findings) {
    static Output of(Result result) {
      return new Output(
          result.changes(),
          result.notes(),
          result.findings().stream().map(FindingText::json).toList());
    }
  }
}
