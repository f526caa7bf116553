package io.setkeeper.status.backup.log;

import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.log.LogQuery;
import io.setkeeper.repository.log.LogReceiver;
import io.setkeeper.status.backup.DirectRepositoryReader;

/** The oplog of one StatefulSet. */
interface LogSource {
  /** The name of the StatefulSet. */
  String name();

  /**
   * Searches it.
   *
   * @throws CommandException if it can't be read
   */
  void search(LogQuery query, LogReceiver out) throws InterruptedException;

  /** An archive that this machine's restic reads. */
  record Stored(DirectRepositoryReader repository, StoredSet set) implements LogSource {
    @Override
    public String name() {
      return set.name();
    }

    @Override
    public void search(LogQuery query, LogReceiver out) throws InterruptedException {
      repository.search(set, query, out);
    }
  }
}
