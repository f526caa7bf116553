package io.setkeeper.repository.undo;

import io.setkeeper.core.state.Plural;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The counts of the verdicts on one collection. They contain no value of a document. */
public final class Tally {
  private static final int FIELDS_SHOWN = 20;

  /** The keys of a map can be as many as the documents. */
  private static final int FIELDS_COUNTED = 10_000;

  private final CollectionName collection;
  private final Map<FieldPath, Field> fields = new HashMap<>();
  private final Map<Conflict.Cause, Long> conflicts = new EnumMap<>(Conflict.Cause.class);
  private long documents;
  private long writes;
  private long pending;
  private long inConflict;

  private static final class Field {
    long changed;
    long pending;
    long conflicts;
  }

  Tally(CollectionName collection) {
    this.collection = collection;
  }

  void add(DocumentVerdict verdict) {
    if (verdict.damaged().isEmpty()) {
      return;
    }
    List<FieldPath> left = verdict.pending();
    documents++;
    writes += verdict.accidents();
    pending += left.isEmpty() ? 0 : 1;
    inConflict += verdict.conflicts().isEmpty() ? 0 : 1;
    verdict.conflicts().forEach(it -> conflicts.merge(it.cause(), 1L, Long::sum));
    for (FieldPath path : verdict.damaged()) {
      if (fields.size() < FIELDS_COUNTED || fields.containsKey(path)) {
        Field field = fields.computeIfAbsent(path, _ -> new Field());
        field.changed++;
        field.pending += left.stream().anyMatch(path::overlaps) ? 1 : 0;
        field.conflicts +=
            verdict.conflicts().stream().anyMatch(it -> it.path().overlaps(path)) ? 1 : 0;
      }
    }
  }

  /** The documents that the event has changed. */
  public long documents() {
    return documents;
  }

  /** The documents that have something to revert. */
  public long pending() {
    return pending;
  }

  /** The documents with a conflict. */
  public long inConflict() {
    return inConflict;
  }

  /** Whether the event has changed a field that the user has named. */
  public boolean has(String field) {
    return fields.keySet().stream().anyMatch(it -> UndoScope.names(field, it));
  }

  /** Why the writes may be those of several commands. */
  List<String> doubts() {
    List<String> doubts = new ArrayList<>();
    if (fields.values().stream().anyMatch(it -> it.changed < documents)) {
      doubts.add("The writes have not all changed the same fields");
    }
    if (writes > documents) {
      doubts.add("Some documents were written several times, which one command does not do");
    }
    return doubts;
  }

  /** The table of the fields. */
  public List<String> table(EventType type) {
    List<Map.Entry<FieldPath, Field>> rows =
        fields.entrySet().stream()
            .sorted(
                Comparator.<Map.Entry<FieldPath, Field>>comparingLong(it -> -it.getValue().changed)
                    .thenComparing(it -> it.getKey().toString()))
            .limit(FIELDS_SHOWN)
            .toList();
    int width = rows.stream().mapToInt(it -> it.getKey().toString().length()).max().orElse(0);
    String form = "  %-" + Math.max(width, "FIELD".length()) + "s  %9s  %9s  %9s";
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s: the event has %s %s"
            .formatted(collection, participle(type), Plural.grouped(documents, "document")));
    lines.add(form.formatted("FIELD", "CHANGED", "TO REVERT", "CONFLICTS"));
    for (Map.Entry<FieldPath, Field> row : rows) {
      Field it = row.getValue();
      lines.add(
          form.formatted(
              row.getKey(), number(it.changed), number(it.pending), number(it.conflicts)));
    }
    if (fields.size() > rows.size()) {
      lines.add("  and further fields");
    }
    return lines;
  }

  private static String participle(EventType type) {
    return switch (type) {
      case INSERT -> "inserted";
      case UPDATE -> "updated";
      default -> "deleted";
    };
  }

  /** The result of a finished undo. */
  public String summary() {
    String reverted =
        "%s: reverted %s of %s"
            .formatted(
                collection, number(documents - inConflict), Plural.grouped(documents, "document"));
    if (conflicts.isEmpty()) {
      return reverted;
    }
    return conflicts.entrySet().stream()
        .map(it -> number(it.getValue()) + " " + it.getKey().words)
        .collect(Collectors.joining(", ", reverted + " completely. Conflicts: ", ""));
  }

  private static String number(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }
}
