package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.OpTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The commitment of a primary's config. A config is committed when two conditions hold (source:
 * getConfigOplogCommitmentOpTime). A majority of its voters has installed it, as their heartbeats
 * report. And a majority of the data-bearing voters has the last entry that was committed in the
 * previous config, and the first entry of the primary's term.
 */
final class Commitment {
  /** The way in which a wait for commitment ended. */
  enum End {
    COMMITTED,
    TIMED_OUT,
    STEPPED_DOWN
  }

  private record Wait(boolean withOplog, Consumer<End> then) {}

  private final MongodContext self;
  private final List<Wait> waits = new ArrayList<>();
  private OpTime committedBefore = OpTime.NONE;
  private ConfigVersion reported = Peer.NO_CONFIG;

  Commitment(MongodContext self) {
    this.self = self;
  }

  /**
   * Starts the next config. The last entry that was committed in the current one is kept for it.
   */
  void nextConfig() {
    committedBefore = self.volume.committed;
  }

  boolean isCommitted(boolean withOplog) {
    return self.isPrimary() && isInstalled() && (!withOplog || hasOplog());
  }

  private boolean isInstalled() {
    ConfigVersion version = self.configs.version();
    int have = self.member != null && self.member.voting() ? 1 : 0;
    for (Peer peer : self.peers) {
      have += peer.member.voting() && peer.config.equals(version) ? 1 : 0;
    }
    return have >= self.configs.majority();
  }

  private boolean hasOplog() {
    CommitPoint point = self.replication.commitPoint();
    OpTime first = point.firstOfTerm();
    return first != null
        && point.isReached(committedBefore.compareTo(first) > 0 ? committedBefore : first);
  }

  /** Waits for the commitment, for at most {@code millis} milliseconds. */
  void await(boolean withOplog, long millis, Consumer<End> then) {
    if (isCommitted(withOplog)) {
      then.accept(End.COMMITTED);
      return;
    }
    Wait wait = new Wait(withOplog, then);
    waits.add(wait);
    self.later(
        millis,
        () -> {
          if (waits.remove(wait)) {
            then.accept(End.TIMED_OUT);
          }
        });
  }

  /** Checks the commitment after a change that may have completed it. */
  void check() {
    if (!self.isPrimary()) {
      return;
    }
    for (Wait wait : List.copyOf(waits)) {
      if (isCommitted(wait.withOplog()) && waits.remove(wait)) {
        wait.then().accept(End.COMMITTED);
      }
    }
    if (!reported.equals(self.configs.version()) && self.config != null && isCommitted(true)) {
      reported = self.configs.version();
      self.all.observers.forEach(o -> o.configCommitted(self.mongod, self.config));
    }
  }

  void endTerm() {
    List<Wait> ended = List.copyOf(waits);
    waits.clear();
    ended.forEach(wait -> wait.then().accept(End.STEPPED_DOWN));
  }
}
