/**
 * Slow operations by shape, the indexes that would help them, and redundant indexes. Pure, except
 * that {@link io.setkeeper.status.advise.query.SlowLog} reads a stream.
 *
 * <h2>Slow operations</h2>
 *
 * <p>mongod logs an operation that took longer than {@code slowms} (100 ms by default) when it
 * ends. Until then, only {@code $currentOp} shows it. Each slow batch of a cursor counts as one
 * operation of its query's shape. Change streams, tailable cursors, administrative commands, and
 * the operations of the members and of Setkeeper don't count. If a bulk write is slow but none of
 * its statements is, mongod usually logs no filter, and no index can be suggested.
 *
 * <p>A shape has the names of collections, fields and operators, but no values. The advice is
 * computed from shapes alone. Names of fields that look like data are masked.
 *
 * <h2>Index advice</h2>
 *
 * <ul>
 *   <li>An index is suggested if an operation examines at least 1,000 documents or keys, and ten
 *       times as many as it needs. Whether its plan is a collection scan doesn't matter.
 *   <li>The fields follow MongoDB's rule: equality, sort, range. {@code $in} is an equality, but a
 *       range if it has more than 200 values. A case-sensitive regular expression that starts with
 *       {@code ^} and a prefix is a range. So are {@code $ne} and {@code $nin}.
 *   <li>Without an equality, mongod uses an index for the sort or for a range on another field, not
 *       for both. The index is for the sort if the query reaches its limit and the range has only
 *       one end. Otherwise it is for the range.
 *   <li>Each branch of an {@code $or} needs an index. A {@code $lookup} needs one in the other
 *       collection. A query on a view needs one in the view's collection.
 *   <li>The index has the collation of the query.
 *   <li>Suggestions are merged if one index can serve them all.
 *   <li>The log doesn't say how many documents match in a count, a {@code $group}, or an operation
 *       that has failed or still runs. Such a suggestion says that it helps only if few match.
 *   <li>{@code distinct}, and a {@code $group} that keeps the first or last document, need their
 *       field in the index, after the equalities.
 *   <li>A key has at most one field that may be an array, and never that of an existing index.
 *   <li>"No index helps" is said only of a pipeline whose filter alone decides what it examines: it
 *       has no condition that an index could serve, needs half of what it examines, or has the
 *       index of its equalities. In every other case, the advice says that it does not know.
 *   <li>The size is estimated from the numbers of documents and fields. Long strings and arrays
 *       make an index larger.
 *   <li>A filter that only tests for a field gets a sparse index.
 *   <li>Text, geospatial, wildcard and partial indexes, and those of time series, are never
 *       suggested. A text index that lacks a prefix, and a geospatial index of the wrong kind, are
 *       causes that name the right index. They have no command, because that index can make queries
 *       and writes fail.
 * </ul>
 */
@NullMarked
package io.setkeeper.status.advise.query;

import org.jspecify.annotations.NullMarked;
