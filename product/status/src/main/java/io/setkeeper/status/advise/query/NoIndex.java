package io.setkeeper.status.advise.query;

import java.util.Optional;

/**
 * A shape that examines many documents, and for which no index is suggested.
 *
 * @param index the name of the existing index that the cause is about
 */
public record NoIndex(SlowShape shape, Cause cause, Optional<String> index) {
  /** Why no index is suggested. */
  public enum Cause {
    EXISTS_NOW("The index %s exists now, and serves it.", "Nothing is left to do."),
    BUILDING("The index %s will serve it, but is still being built.", "Wait for the build."),
    HIDDEN("The index %s would serve it, but is hidden.", "Unhide it with unhideIndex()."),
    NOT_CHOSEN(
        "The index %s fits it, but mongod chose another plan.",
        "Check that every member has the index, and compare the plans with explain()."),
    INDEXED(
        "It already uses the best index, %s.",
        "Narrow its filter, or run it less often and keep its result."),
    HINT(
        "Its hint forces this plan, so mongod would ignore another index.",
        "Remove the hint from the query."),
    NO_FILTER(
        "It has no filter that applies before it reads the whole collection.",
        "Start it with a filter, or run it less often and keep its result."),
    NEEDS_MOST(
        "It needs more than a tenth of the documents that it examines.",
        "Narrow its filter, or add a limit."),
    SKIP(
        "It reads all the documents that it skips.",
        "Page with a range on the sort field instead of skip."),
    REGEX(
        "Its regular expression has no case-sensitive prefix, so every value must be read.",
        "Start it with ^ and a prefix, compare with a case-insensitive collation, or use a text index."),
    COMPUTED(
        "Its filter is computed for each document ($where, $expr, $size, $mod or similar).",
        "Store the result in a field, and filter by that field."),
    UNSELECTIVE(
        "Its filter only excludes values, or tests whether a field exists.",
        "Filter by the values that you want. If few documents have the field, create a sparse index."),
    SEARCH(
        "It is a text or geospatial search, which an ordinary index doesn't serve.",
        "Narrow the search, and check that it has a text or 2dsphere index."),
    TRUNCATED(
        "It is too large for mongod's log, which omits a part of it.",
        "Run it with explain(), or raise the parameter maxLogSizeKB."),
    NO_COLLECTION(
        "It reads a time series, or a view that the log doesn't resolve.",
        "Index the metaField and timeField of the time series, or the view's collection."),
    TOO_MANY_INDEXES(
        "The collection has 64 indexes, which is MongoDB's limit.", "Drop an unused index.");

    private final String reason;
    private final String change;

    Cause(String reason, String change) {
      this.reason = reason;
      this.change = change;
    }
  }

  /** Whether the operations are over: an index was created since. That is not a problem. */
  public boolean isSolved() {
    return cause == Cause.EXISTS_NOW;
  }

  /** The cause as a printable sentence. */
  public String reason() {
    return cause.reason.replace("%s", QueryShape.printable(index.orElse("")));
  }

  /** What helps instead, as a sentence. */
  public String change() {
    return cause.change;
  }
}
