/**
 * The backup process. One runs beside each member of a replica set. The one beside the member that
 * the set needs least copies that member's files on a schedule, archives the oplog, and verifies
 * that the two together allow point-in-time recovery.
 *
 * <p>{@code history} decides and is pure. {@code oplog}, {@code mongod} and {@code repository} are
 * the edges: files, processes, restic. {@code agent} is the process.
 *
 * <p>The comments give the source of what they say about MongoDB. <em>Measured</em> is an
 * observation of mongod 5.0.7.
 */
@NullMarked
package io.setkeeper.backup;

import org.jspecify.annotations.NullMarked;
