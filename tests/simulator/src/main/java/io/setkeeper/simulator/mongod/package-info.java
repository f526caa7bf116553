/**
 * A model of mongod, as far as the safety of a sidecar depends on it: volumes that survive a
 * process, processes, heartbeats, elections, replication, and the propagation of configs. Its
 * answers are tested against recordings of a real mongod 5.0.7.
 *
 * <p>The model leaves out the journal (every applied write is durable), documents and read
 * concerns, delayed replication, catch-up takeovers and authentication. It has no config settings
 * other than those in {@link io.setkeeper.core.state.FailoverSettings}. The oplog has no end, so a
 * member is never too stale to catch up. A member that has nothing in common with its source starts
 * an initial sync, where a real one stays in RECOVERING. A rollback behind the commit point is
 * carried out and reported to the observers, where a real mongod ends its process. All sets have
 * the same name.
 */
@NullMarked
package io.setkeeper.simulator.mongod;

import org.jspecify.annotations.NullMarked;
