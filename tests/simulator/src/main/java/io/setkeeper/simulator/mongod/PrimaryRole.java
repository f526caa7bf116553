package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.trace.Trace;

/**
 * The primary role of a mongod. A new primary catches up with the freshest member that it can
 * reach, drains, writes the first entry of its term, and rewrites the config in the new term. It
 * steps down for a higher term, or when it has not heard from a majority for an election timeout.
 */
final class PrimaryRole {
  private final MongodContext self;
  private boolean catchingUp;
  private boolean writable;
  private boolean steppingDown;
  private int checks;

  PrimaryRole(MongodContext self) {
    this.self = self;
  }

  /** Returns whether this mongod accepts writes. */
  boolean writable() {
    return writable;
  }

  /** Returns whether this primary has begun to step down, and waits for its disk. */
  boolean isSteppingDown() {
    return steppingDown;
  }

  /** Takes the role after a won election. */
  void begin() {
    steppingDown = false;
    self.become(MemberState.PRIMARY);
    if (self.isTracing()) {
      self.trace(Trace.Kind.ELECTION, "is elected in term " + self.term);
    }
    self.all.observers.forEach(o -> o.becamePrimary(self.mongod, self.term));
    self.replication.dropSource();
    for (Peer peer : self.peers) {
      peer.knownSinceElection = false;
      peer.lastUpdate = self.now();
    }
    catchingUp = true;
    self.heartbeats.restart();
    if (self.peers.length == 0) {
      catchUp();
    }
    long term = self.term;
    self.configs
        .failover()
        .catchUpTimeout()
        .ifPresent(limit -> self.later(limit.toMillis(), () -> catchUpTimesOut(term)));
  }

  private void catchUpTimesOut(long term) {
    if (catchingUp && self.term == term) {
      endCatchUp();
    }
  }

  private void endCatchUp() {
    for (Peer peer : self.peers) {
      if (peer.up && peer.applied.compareTo(self.volume.oplog.at()) > 0) {
        self.all.observers.forEach(o -> o.leftBehind(self.mongod, peer.member));
      }
    }
    drain();
  }

  boolean isCatchingUp() {
    return catchingUp;
  }

  /**
   * Ends the catch-up once every peer has answered or failed, and no peer that is up has more
   * entries (source: latestKnownOpTimeSinceHeartbeatRestart).
   */
  void catchUp() {
    if (!catchingUp) {
      return;
    }
    OpTime latest = OpTime.NONE;
    for (Peer peer : self.peers) {
      if (!peer.knownSinceElection) {
        return;
      }
      if (peer.up && peer.applied.compareTo(latest) > 0) {
        latest = peer.applied;
      }
    }
    if (latest.compareTo(self.volume.oplog.at()) <= 0) {
      endCatchUp();
    } else {
      self.replication.check();
    }
  }

  /**
   * Ends the catch-up because a member with more entries is on another branch. That member will
   * roll back.
   */
  void abortCatchUp() {
    if (catchingUp) {
      drain();
    }
  }

  private void drain() {
    catchingUp = false;
    self.replication.dropSource();
    long term = self.term;
    // Recorded: 0.1 s alone, 0.2 to 0.9 s with others.
    boolean alone = self.peers.length == 0;
    self.later(
        alone ? self.all.random.between(20, 80) : self.all.random.between(100, 900),
        () ->
            self.write(() -> {
              if (self.isPrimary() && self.term == term) {
                drained();
              }
            }));
  }

  private void drained() {
    writable = true;
    self.replication.beginTerm();
    ReplicaSetConfig config = self.config;
    // A forced config has no term, and gets none (recorded: majority_lost, 224).
    if (config != null && config.version().term() >= 0) {
      self.reconfiguration.write(
          config,
          config.withVersion(new ConfigVersion(self.term, config.version().version())),
          false);
    }
    self.all.observers.forEach(o -> o.becameWritable(self.mongod, self.term));
    self.stepDown.check();
  }

  /** Steps down, if this mongod is primary. */
  void end(String why) {
    if (!self.isPrimary()) {
      return;
    }
    if (!self.disk.write()) {
      // Measured: it accepts no more writes, but stays PRIMARY.
      steppingDown = true;
      writable = false;
      catchingUp = false;
      self.write(() -> end(why));
      return;
    }
    if (self.isTracing()) {
      self.trace(Trace.Kind.ELECTION, "steps down: " + why);
    }
    writable = false;
    catchingUp = false;
    self.become(MemberState.SECONDARY);
    self.replication.endTerm();
    self.commitment.endTerm();
    self.stepDown.interrupted();
    self.elections.resetTimer();
    if (self.member != null) {
      self.heartbeats.restart();
    }
  }

  /** Handles news of a peer, which answered or is known to be down. */
  void heard(Peer peer) {
    if (!self.isPrimary()) {
      return;
    }
    catchUp();
    self.commitment.check();
    self.stepDown.check();
    if (peer.up && peer.member.newlyAdded() && self.disk.write()) {
      self.reconfiguration.promoteNewlyAdded(peer);
    }
  }

  /**
   * Steps down if fewer voters than a majority were heard from within the election timeout (source:
   * checkMemberTimeouts). Schedules another check if that may happen before the next heartbeat.
   */
  void checkMajority() {
    if (!self.isPrimary()) {
      return;
    }
    long timeout = self.configs.electionTimeout();
    long now = self.now();
    int heard = 1;
    long next = Long.MAX_VALUE;
    for (Peer peer : self.peers) {
      long left = peer.lastUpdate + timeout - now;
      if (peer.member.voting() && left > 0) {
        heard++;
        next = Math.min(next, left);
      }
    }
    if (heard < self.configs.majority()) {
      end("it hears from no majority");
    } else if (next < self.configs.heartbeatInterval()) {
      int mine = ++checks;
      self.later(
          next,
          () -> {
            if (mine == checks) {
              checkMajority();
            }
          });
    }
  }
}
