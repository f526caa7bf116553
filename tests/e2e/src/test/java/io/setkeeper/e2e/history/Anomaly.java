package io.setkeeper.e2e.history;

/**
 * A broken promise in a history.
 *
 * @param number the number of the write that it is about
 * @param where the list or the read that shows it
 */
public record Anomaly(Kind kind, long number, String where) {
  /** The promises that can be broken. */
  public enum Kind {
    /** An acknowledged write is missing at the end, or in a copy. */
    LOST,
    /** A list has a number more than once. */
    APPLIED_TWICE,
    /** A list has the number of a write that failed for certain. */
    FAILED_BUT_APPLIED,
    /** A list has a number that no client appended to it. */
    NEVER_WRITTEN,
    /** One snapshot has a transaction's number in some of its lists, and not in others. */
    APPLIED_IN_PART,
    /** A majority read found a number that is not at that place of its list at the end. */
    READ_TAKEN_BACK,
    /** A restore has a write that began after its target time. */
    AFTER_THE_TARGET,
    /** The change stream has skipped an acknowledged write. */
    CHANGE_MISSED,
    /** It has reported a write twice, out of order, or although that write is gone at the end. */
    CHANGE_WRONG,
    /** No write was acknowledged for too long, without an excuse. */
    WRITES_STOPPED
  }

  @Override
  public String toString() {
    return "%s: number %d, %s".formatted(kind, number, where);
  }
}
