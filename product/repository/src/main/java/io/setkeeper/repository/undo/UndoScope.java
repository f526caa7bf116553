package io.setkeeper.repository.undo;

import io.setkeeper.repository.log.OplogEvent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The part of an event that the user wants to have reverted. The rest counts as the application's
 * writes. Pure.
 *
 * @param fields dotted paths; empty for all
 * @param since the first second
 * @param until the last second
 */
public record UndoScope(List<String> fields, Optional<Instant> since, Optional<Instant> until) {
  public static final UndoScope ALL = new UndoScope(List.of(), Optional.empty(), Optional.empty());

  public UndoScope {
    fields = List.copyOf(fields);
  }

  boolean includes(DocumentWrite write) {
    Instant second = OplogEvent.second(write.at());
    return write.isAccident()
        && since.filter(second::isBefore).isEmpty()
        && until.filter(second::isAfter).isEmpty();
  }

  boolean includes(FieldPath path) {
    return fields.isEmpty() || fields.stream().anyMatch(it -> names(it, path));
  }

  /** A user can't tell a dot in a name from one between two. */
  static boolean names(String field, FieldPath path) {
    return FieldPath.dotted(field).overlaps(FieldPath.dotted(path.toString()));
  }
}
