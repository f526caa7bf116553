package io.setkeeper.simulator.mongod;

import io.setkeeper.core.backup.SeedAnswer;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The volume of a mongod: the data, the config and the last vote, which survive the process.
 * Everything on it is durable at once. A real mongod may lose the last 100 ms of its journal, but
 * never reported those writes as durable.
 */
public final class Volume {
  private final String name;
  Optional<ReplicaSetConfig> config = Optional.empty();
  Entry oplog = Entry.NONE;

  /**
   * The last entry that was known to be committed. A rollback behind it would be a fault of
   * MongoDB.
   */
  OpTime committed = OpTime.NONE;

  /** The term of the last vote. A member votes once per term. */
  long votedIn = -1;

  /** Whether an initial sync has started and not finished. */
  boolean initialSync;

  private final Map<String, Optional<SeedAnswer>> seedRequests = new HashMap<>();

  public Volume(String name) {
    this.name = name;
  }

  public String name() {
    return name;
  }

  /** Empties the volume. No process may run on it. */
  public void wipe() {
    config = Optional.empty();
    oplog = Entry.NONE;
    committed = OpTime.NONE;
    votedIn = -1;
    initialSync = false;
    seedRequests.clear();
  }

  /** The requests of other pods by their UIDs, with the sidecar's answers. */
  public Map<String, Optional<SeedAnswer>> seedRequests() {
    return seedRequests;
  }

  /** Returns a backup; empty while nothing is committed. */
  public Optional<Backup> backUp() {
    Entry last = committedOplog();
    return last == Entry.NONE ? Optional.empty() : config.map(it -> new Backup(last, it));
  }

  /** Moves restored files onto the empty volume. */
  public void seed(Entry restored, ReplicaSetConfig stored, long lastVote) {
    oplog = restored;
    committed = restored.at();
    config = Optional.of(stored);
    votedIn = lastVote;
  }

  /** The config in local.system.replset. */
  public Optional<ReplicaSetConfig> config() {
    return config;
  }

  public Entry oplog() {
    return oplog;
  }

  /** The oplog up to the last entry that is known to be committed. */
  public Entry committedOplog() {
    Entry entry = oplog;
    while (entry.at().compareTo(committed) > 0) {
      entry = entry.previous();
    }
    return entry;
  }

  /** Returns whether the volume has neither a config nor data. */
  public boolean isEmpty() {
    return config.isEmpty() && oplog == Entry.NONE;
  }
}
