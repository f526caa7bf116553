package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.ReplicaSetConfig;

/**
 * The observer of everything in the mongods that matters for an invariant, at the moment it
 * happens. The methods must not act on the mongods.
 */
public interface Observer {
  /** A member changed its state. */
  default void stateChanged(SimulatedMongod mongod, MemberState from, MemberState to) {}

  /** {@code replSetInitiate} was accepted. */
  default void initiated(SimulatedMongod mongod, ReplicaSetConfig config) {}

  /**
   * A config was written by a primary, or by any member if it was forced. This includes reconfigs,
   * the primary's own changes, and the current config that a new primary rewrites in its own term.
   */
  default void configWritten(
      SimulatedMongod mongod, ReplicaSetConfig from, ReplicaSetConfig to, boolean forced) {}

  /** A member installed a config, which it wrote itself or learned from a heartbeat. */
  default void configInstalled(SimulatedMongod mongod, ReplicaSetConfig config) {}

  /** A primary learned that its config is committed. */
  default void configCommitted(SimulatedMongod mongod, ReplicaSetConfig config) {}

  /** A member won an election. */
  default void becamePrimary(SimulatedMongod mongod, long term) {}

  /** A member won an election by its priority, against the primary at this place. */
  default void tookOver(SimulatedMongod mongod, String from) {}

  /** A new primary ends its catch-up, although this member answers and has newer entries. */
  default void leftBehind(SimulatedMongod primary, Member newer) {}

  /** A primary has caught up and accepts writes. */
  default void becameWritable(SimulatedMongod mongod, long term) {}

  /** A primary's commit point reached this entry, and so all entries before it. */
  default void entryCommitted(SimulatedMongod primary, Entry entry) {}

  /** A majority has this write, and the client got the acknowledgement. */
  default void acknowledged(SimulatedMongod primary, Entry entry) {}

  /** A member rolled back the end of its oplog. */
  default void rolledBack(SimulatedMongod mongod, Entry from, Entry to) {}

  /** An initial sync filled a volume. */
  default void initialSynced(SimulatedMongod mongod, Entry oplog) {}
}
