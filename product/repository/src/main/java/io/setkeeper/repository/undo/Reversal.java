package io.setkeeper.repository.undo;

import io.setkeeper.repository.collection.CollectionInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bson.BsonValue;

/**
 * The attempts to revert the documents with one {@code _id}. It learns from the oplog what a
 * statement has done, so it needs no reply but an error. Pure.
 */
final class Reversal {
  /** Only a subdocument or document that is written as a whole can miss so often. */
  private static final int MOST_ATTEMPTS = 20;

  private final BsonValue id;
  private final List<DocumentWrite> writes;
  private final UndoScope scope;
  private final Map<FieldPath, Conflict.Cause> failed = new HashMap<>();
  private List<DocumentVerdict> verdicts = List.of();
  private int decidedOn;
  private List<FieldPath> sent = List.of();
  private boolean isOneByOne;
  private int misses;

  /**
   * Creates it.
   *
   * @param writes grows as the oplog is read
   */
  Reversal(BsonValue id, List<DocumentWrite> writes, UndoScope scope) {
    this.id = id;
    this.writes = writes;
    this.scope = scope;
  }

  BsonValue id() {
    return id;
  }

  /** The verdicts on the writes so far. */
  List<DocumentVerdict> verdicts() {
    if (decidedOn != writes.size()) {
      decidedOn = writes.size();
      verdicts = DocumentVerdict.of(writes, scope);
    }
    return verdicts;
  }

  /** The next statement; empty if nothing more can be reverted. */
  Optional<Statement> next(CollectionInfo into) {
    for (DocumentVerdict verdict : verdicts()) {
      List<FieldPath> paths =
          verdict.pending().stream().filter(it -> !failed.containsKey(it)).toList();
      if (!paths.isEmpty()) {
        sent = isOneByOne ? paths.subList(0, 1) : paths;
        return Optional.of(Statement.of(verdict, sent, into));
      }
    }
    return Optional.empty();
  }

  /** The writes that the oplog has shown since the last statement was made. */
  List<DocumentWrite> news() {
    return writes.subList(decidedOn, writes.size());
  }

  /** Notes that the last statement had no error, once the oplog is read again. */
  void accepted() {
    boolean hasNews = !news().isEmpty();
    boolean hasMissed = verdicts().stream().anyMatch(it -> it.pending().containsAll(sent));
    if (hasMissed && (!hasNews || ++misses == MOST_ATTEMPTS)) {
      sent.forEach(it -> failed.put(it, Conflict.Cause.KEEPS_CHANGING));
    }
  }

  /** Notes that MongoDB has rejected it. The paths that are not the cause can still be reverted. */
  void rejected(Conflict.Cause cause) {
    if (sent.size() > 1) {
      isOneByOne = true;
    } else {
      failed.put(sent.getFirst(), cause);
    }
  }

  /** Whether other documents may have been in its way. */
  boolean isRejected() {
    return failed.containsValue(Conflict.Cause.UNIQUE_INDEX);
  }

  /**
   * The final verdicts.
   *
   * @param otherwise the cause for a path that was not attempted
   */
  List<DocumentVerdict> result(Conflict.Cause otherwise) {
    return verdicts().stream()
        .map(it -> it.givenUp(path -> failed.getOrDefault(path, otherwise)))
        .toList();
  }
}
