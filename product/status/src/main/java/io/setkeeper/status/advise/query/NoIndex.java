package io.setkeeper.status.advise.query;

import java.util.List;
import java.util.Optional;

/**
 * A shape that examines many documents, and for which no index is suggested.
 *
 * @param names those in the cause's sentences, beginning with the existing index that it is about
 * @param isCertain whether no index could make it examine much less
 */
public record NoIndex(SlowShape shape, Cause cause, List<String> names, boolean isCertain) {
  private static final String LACKS_PREFIX =
      "Its text index %1$s lacks the prefix %2$s, so it reads every entry for its words.";
  private static final String REPLACE_TEXT_INDEX =
      "A collection has only one text index, so drop it, and create %3$s with the same options."
          + " $text fails until that is built. Then every $text search needs an equality on %2$s,"
          + " and a write fails if it puts an array there.";

  /** Why no index is suggested. Of several causes in a filter, the first is reported. */
  public enum Cause {
    EXISTS_NOW("The index %s exists now, and serves it.", "Nothing is left to do."),
    BUILDING("The index %s will serve it, but is still being built.", "Wait for the build."),
    HIDDEN("The index %s would serve it, but is hidden.", "Unhide it with unhideIndex()."),
    NOT_CHOSEN(
        "The index %s fits it, but mongod chose another plan.",
        "Check that every member has the index, and compare the plans with explain()."),
    INDEXED(
        "It already uses an index that fits it, %s.",
        "Narrow its filter, or run it less often and keep its result."),
    ARRAYS(
        "It uses the index %s. A longer one would have two fields that may be arrays.",
        "Add its other fields only if no document can have two arrays among them."),
    HINT(
        "Its hint forces this plan, so mongod would ignore another index.",
        "Remove the hint from the query."),
    NO_FILTER(
        "It has no filter that applies before it reads the whole collection.",
        "Start it with a filter, or run it less often and keep its result."),
    COUNT_ALL(
        "It reads every document to count them, as countDocuments({}) does.",
        "Use estimatedDocumentCount(), which reads a stored number."),
    EXTREME(
        "It reads every document to find a $min or $max.",
        "Sort by that field with a limit of 1, and index the field."),
    GROUP_ORDER(
        "It sorts all documents to keep one of each group.",
        "Begin the $sort with the field of the $group, and index the fields of that sort."),
    LATE_SORT(
        "Its $sort comes after a stage that changes the documents, so no index gives the order.",
        "Put $sort and $limit before any $lookup, $unwind or $set, on stored fields that have an index."),
    FACET(
        "The stages inside its $facet can't use an index.",
        "Put $match and $sort before the $facet, or run its parts as separate queries."),
    SAMPLE(
        "Its $sample reads every document that the stages before it return.",
        "Put $sample first, or store a random number in each document and query a range of it."),
    NEEDS_MOST(
        "It needs more than a tenth of the documents that it examines.",
        "Narrow its filter, or add a limit."),
    SKIP(
        "It reads all the documents that it skips.",
        "Page with a range on the sort field instead of skip."),
    SEARCH(
        "It is a text search, which reads every document that has one of its words.",
        "Search for rarer words, or begin the text index with a field that each search compares."),
    TEXT_PREFIX(LACKS_PREFIX, REPLACE_TEXT_INDEX),
    TEXT_PREFIX_CONFLICT(
        LACKS_PREFIX,
        "Other text searches in the log lack that equality, and would fail with the prefix: change them first. "
            + REPLACE_TEXT_INDEX),
    NEEDS_2D(
        "The 2dsphere index %1$s can't serve $box, $polygon, $center, or $near with a coordinate pair.",
        "Write it as GeoJSON with $geometry, which measures on a sphere. Or create the 2d index %2$s, which accepts only coordinate pairs, and which a $geoNear without a key then uses."),
    NEEDS_2DSPHERE(
        "The 2d index %1$s can't serve a search with GeoJSON.",
        "Create the index %2$s, which accepts only valid longitudes and latitudes. Or search with $box, $polygon, $centerSphere or a coordinate pair."),
    GEO(
        "It is a geospatial search, which needs a 2dsphere index for GeoJSON, or a 2d index for $box, $polygon and $center.",
        "If the field has none, check its values first: such an index rejects invalid locations."),
    DATA_KEY(
        "The name of a field in its filter is data, so an ordinary index would serve one name.",
        "Store the names as values in an array, and index that. Or index their parent with $**."),
    EXPR_IN(
        "It has $in inside $expr, as Prisma writes it, and mongod tests that on each document.",
        "Use a plain {field: {$in: [...]}}, or an $or of equalities."),
    IGNORES_CASE(
        "It ignores case with a regular expression or $toLower, so every value must be read.",
        "Compare for equality with the collation {locale: \"en\", strength: 2} and an index that has it, or with a lower-case copy of the field."),
    PREFIX_IGNORES_CASE(
        "Its regular expression ignores case, so its prefix doesn't limit an index scan.",
        "Index a lower-case copy of the field, and search that with ^ and without the option i."),
    REGEX(
        "Its regular expression has no prefix, so even an index must read every value.",
        "Start it with ^ and a case-sensitive prefix, or search for words with a text index."),
    LATE_FILTER(
        "Its $match comes after a stage that changes or groups the documents.",
        "Put a $match on the stored fields first in the pipeline."),
    COMPUTED(
        "Its filter is computed for each document ($where, $expr or $size).",
        "Use plain query operators, or store the result in a field and filter by that."),
    UNSELECTIVE(
        "Its filter only excludes values, or tests the existence or the type of a field.",
        "Filter by the values that you want. If few documents match, try a partial or sparse index."),
    UNKNOWN(
        "Setkeeper has no rule for its filter.",
        "Try indexes on a copy, and compare with explain()."),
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

    /** Both sentences, if the cause has a well-known rewrite that helps beside any index. */
    Optional<String> rewrite() {
      return Optional.of(reason + " " + change)
          .filter(_ -> this == EXPR_IN || this == IGNORES_CASE || this == PREFIX_IGNORES_CASE);
    }
  }

  /** Whether the operations are over: an index was created since. That is not a problem. */
  public boolean isSolved() {
    return cause == Cause.EXISTS_NOW;
  }

  /** Whether an index is known to serve it, but can't be used yet. */
  public boolean awaitsIndex() {
    return cause == Cause.BUILDING || cause == Cause.HIDDEN;
  }

  /** Whether another text or geospatial index would serve it. That one can make operations fail. */
  public boolean isMismatch() {
    return List.of(
            Cause.TEXT_PREFIX, Cause.TEXT_PREFIX_CONFLICT, Cause.NEEDS_2D, Cause.NEEDS_2DSPHERE)
        .contains(cause);
  }

  /** The cause as a printable sentence. */
  public String reason() {
    return QueryShape.printable(cause.reason.formatted(names.toArray()));
  }

  /** What helps instead, as a sentence. */
  public String change() {
    return QueryShape.printable(cause.change.formatted(names.toArray()));
  }
}
