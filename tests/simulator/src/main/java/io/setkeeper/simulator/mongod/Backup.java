package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.ReplicaSetConfig;

/** A base backup with its archived oplog: committed entries, and the config of that time. */
public record Backup(Entry oplog, ReplicaSetConfig config) {

  /** The same backup, which ends with a write that a promotion or a recovery has given up. */
  public Backup diverged() {
    OpTime last = oplog.at();
    return new Backup(
        oplog.then(new OpTime(last.term(), last.seconds(), last.increment() + 1), 0), config);
  }
}
