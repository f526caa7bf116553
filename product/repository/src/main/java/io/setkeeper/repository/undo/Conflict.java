package io.setkeeper.repository.undo;

import java.util.Locale;
import java.util.Optional;
import org.bson.BsonValue;

/**
 * A change of the event that stays.
 *
 * @param old the value before the event
 * @param wrong the value that the event wrote
 */
record Conflict(FieldPath path, Cause cause, Optional<BsonValue> old, Optional<BsonValue> wrong) {
  /** Why it stays. The labels are in the file of the conflicts. */
  enum Cause {
    CHANGED_LATER("changed by a later write"),
    DELETED_LATER("deleted later"),
    UNIQUE_INDEX("rejected by a unique index"),
    VALIDATOR("rejected by the validator"),
    REJECTED("rejected by MongoDB"),
    KEEPS_CHANGING("different at each attempt"),
    NO_OLD_VERSION("without an old version"),
    GRIDFS_FILE("part of a GridFS file with a conflict");

    final String words;

    Cause(String words) {
      this.words = words;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A deleted document may have been erased on request, so no file may get its contents. */
    boolean hasValues() {
      return this != DELETED_LATER && this != GRIDFS_FILE;
    }
  }

  static Conflict withoutValues(Cause cause) {
    return new Conflict(FieldPath.ROOT, cause, Optional.empty(), Optional.empty());
  }
}
