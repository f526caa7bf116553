package io.setkeeper.repository.undo;

import io.setkeeper.repository.log.OplogEvent.EventType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bson.BsonValue;

/**
 * The decision on one document. Pure.
 *
 * <p>It replays the document's writes, and keeps a second version beside the real one: the
 * <i>target</i>, which gets every write but the event's. The two differ exactly where something is
 * left to revert.
 *
 * <ol>
 *   <li>A write of the event changes only the real version.
 *   <li>Any other write is copied to the target. If it touches a path where the versions differ,
 *       the target takes that whole path, so the later write wins. That is a conflict, unless it
 *       has written the old value.
 * </ol>
 *
 * <p>An insert or a delete changes the root path, so any later write to such a document wins. The
 * undo's own writes fall under the second rule, so an undo can be repeated, and needs no state.
 *
 * @param current the real version; empty if the document does not exist
 * @param damaged the paths that the event has changed
 * @param accidents the number of the event's writes that have changed one
 * @param restored the paths that have got their old value. If the wrong one returns, as when an
 *     undo is taken back, they are conflicts.
 */
record DocumentVerdict(
    Optional<BsonValue> current,
    Optional<BsonValue> target,
    List<FieldPath> damaged,
    int accidents,
    List<Conflict> conflicts,
    List<Conflict> restored) {
  private static final DocumentVerdict UNKNOWN =
      new DocumentVerdict(Optional.empty(), Optional.empty(), List.of(), 0, List.of(), List.of());

  /**
   * Decides on the documents with one {@code _id}. Each shard can have one.
   *
   * @param writes their old versions and all later writes, in any order of the shards
   */
  static List<DocumentVerdict> of(List<DocumentWrite> writes, UndoScope scope) {
    List<DocumentVerdict> documents = new ArrayList<>();
    for (DocumentWrite write :
        writes.stream().sorted(Comparator.comparing(DocumentWrite::at)).toList()) {
      int index = indexOf(write, documents);
      if (index < 0) {
        documents.add(UNKNOWN.after(write, scope));
      } else if (!write.isOld()) {
        documents.set(index, documents.get(index).after(write, scope));
      }
    }
    return documents;
  }

  private static int indexOf(DocumentWrite write, List<DocumentVerdict> documents) {
    int absent = -1;
    for (int i = 0; i < documents.size(); i++) {
      Optional<BsonValue> current = documents.get(i).current;
      if (current.isEmpty()) {
        // Of several deleted ones, an insert that restores one continues that.
        absent =
            absent < 0 || FieldPath.ROOT.has(Optional.of(write.body()), documents.get(i).target)
                ? i
                : absent;
      } else if (write.isOld() && FieldPath.isSame(write.body(), current.get())) {
        return i;
      } else if (write.type() != EventType.INSERT && write.addresses(current.get())) {
        return i;
      }
    }
    return absent;
  }

  private DocumentVerdict after(DocumentWrite write, UndoScope scope) {
    Optional<BsonValue> next = write.applyTo(current);
    List<FieldPath> changed = FieldPath.differences(current, next);
    if (!scope.includes(write)) {
      return withLater(changed, next);
    }
    if (current.isEmpty() && write.type() != EventType.INSERT) {
      Conflict unknown = Conflict.withoutValues(Conflict.Cause.NO_OLD_VERSION);
      // MongoDB 5.0 also logs the delete of an orphaned copy.
      return damaged.isEmpty()
          ? new DocumentVerdict(next, next, List.of(FieldPath.ROOT), 1, List.of(unknown), List.of())
          : this;
    }
    List<FieldPath> wrong = changed.stream().filter(scope::includes).toList();
    DocumentVerdict rest =
        withLater(changed.stream().filter(it -> !scope.includes(it)).toList(), next);
    return new DocumentVerdict(
        next,
        rest.target,
        Stream.concat(damaged.stream(), wrong.stream()).distinct().toList(),
        accidents + (wrong.isEmpty() ? 0 : 1),
        rest.conflicts,
        rest.restored);
  }

  private DocumentVerdict withLater(List<FieldPath> changed, Optional<BsonValue> next) {
    List<FieldPath> pending = changed.isEmpty() || damaged.isEmpty() ? List.of() : pending();
    List<Conflict> found = new ArrayList<>(conflicts);
    List<Conflict> right = new ArrayList<>();
    for (Conflict earlier : restored) {
      boolean hasReturned =
          changed.stream().anyMatch(earlier.path()::overlaps)
              && earlier.path().has(earlier.wrong(), next);
      (hasReturned ? found : right).add(earlier);
    }
    Optional<BsonValue> wanted = target;
    for (FieldPath path : pending) {
      if (changed.stream().anyMatch(path::overlaps)) {
        Conflict overwritten =
            new Conflict(path, Conflict.Cause.CHANGED_LATER, path.in(target), path.in(current));
        (path.has(path.in(target), next) ? right : found).add(overwritten);
        if (changed.stream().anyMatch(it -> it.isWithin(path))) {
          wanted = path.copy(next, wanted);
        }
      }
    }
    for (FieldPath path : changed) {
      wanted = path.copy(next, wanted);
    }
    if (next.isEmpty() && current.isPresent() && !found.isEmpty()) {
      found.clear();
      found.add(Conflict.withoutValues(Conflict.Cause.DELETED_LATER));
    }
    return new DocumentVerdict(next, wanted, damaged, accidents, found, right);
  }

  /** The paths that are left to revert. */
  List<FieldPath> pending() {
    return FieldPath.differences(target, current);
  }

  /** This verdict with the pending paths given up. */
  DocumentVerdict givenUp(Function<FieldPath, Conflict.Cause> cause) {
    List<Conflict> all = new ArrayList<>(conflicts);
    pending()
        .forEach(it -> all.add(new Conflict(it, cause.apply(it), it.in(target), it.in(current))));
    return new DocumentVerdict(current, current, damaged, accidents, all, restored);
  }
}
