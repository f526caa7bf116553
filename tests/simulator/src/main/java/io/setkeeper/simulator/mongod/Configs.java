package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.FailoverSettings;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.trace.Trace;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The config that a mongod has installed, and the mongod's own place in it. */
record Configs(MongodContext self) {

  /** Returns the version of the config, or {@link Peer#NO_CONFIG}. */
  ConfigVersion version() {
    return self.config == null ? Peer.NO_CONFIG : self.config.version();
  }

  FailoverSettings failover() {
    return self.config == null ? FailoverSettings.MONGODB : self.config.failover();
  }

  long electionTimeout() {
    return failover().electionTimeout().toMillis();
  }

  long heartbeatInterval() {
    return failover().heartbeatInterval().toMillis();
  }

  long heartbeatTimeout() {
    return failover().heartbeatTimeout().toMillis();
  }

  /**
   * Returns the number of votes that elect a primary. A config needs as many members to be
   * committed.
   */
  int majority() {
    return ReplicaSetConfig.majorityOf(voters());
  }

  int voters() {
    int voters = self.member != null && self.member.voting() ? 1 : 0;
    for (Peer peer : self.peers) {
      voters += peer.member.voting() ? 1 : 0;
    }
    return voters;
  }

  /**
   * Returns the number of data-bearing voters that a majority write needs (source:
   * repl_set_config.cpp).
   */
  int writeMajority() {
    int data = self.member != null && bearsData(self.member) ? 1 : 0;
    for (Peer peer : self.peers) {
      data += bearsData(peer.member) ? 1 : 0;
    }
    return Math.min(majority(), data);
  }

  static boolean bearsData(Member member) {
    return member.voting() && !member.arbiterOnly();
  }

  /** Returns the member whose host name resolves to this mongod, or null. */
  @Nullable Member find(ReplicaSetConfig config) {
    for (Member member : config.members()) {
      if (self.place.equals(self.all.placeOf(member.host()))) {
        return member;
      }
    }
    return null;
  }

  /**
   * Installs a config from a heartbeat if it is newer than the current one and belongs to the same
   * set.
   */
  boolean learn(ReplicaSetConfig config) {
    ReplicaSetConfig own = self.config;
    boolean installs =
        own == null
            || (config.version().isNewerThan(own.version())
                && config.replicaSetId().equals(own.replicaSetId()));
    if (!installs || !self.disk.write()) {
      return false;
    }
    install(config);
    return true;
  }

  /**
   * Looks for this mongod in its config again, because a host name may resolve to it by now
   * (source: RetryReconfig, 3564900).
   */
  void findSelfAgain() {
    ReplicaSetConfig config = self.config;
    if (config != null && find(config) != null) {
      install(config);
    }
  }

  /** Installs a config. */
  void install(ReplicaSetConfig config) {
    boolean isNew = self.volume.config.filter(config::equals).isEmpty();
    self.config = config;
    self.volume.config = Optional.of(config);
    self.member = find(config);
    self.peers = peers(config);
    if (isNew) {
      if (self.isTracing()) {
        self.trace(Trace.Kind.INSTALLED, config.version().toString());
      }
      self.all.observers.forEach(o -> o.configInstalled(self.mongod, config));
    }
    settle();
  }

  private Peer[] peers(ReplicaSetConfig config) {
    Member own = self.member;
    if (own == null) {
      return MongodContext.NOBODY;
    }
    Peer[] peers = new Peer[config.members().size() - 1];
    int next = 0;
    for (Member member : config.members()) {
      if (member.id() != own.id()) {
        Peer known = self.peer(member.id());
        boolean same = known != null && known.member.host().equals(member.host());
        peers[next++] = same && known != null ? known.in(member) : new Peer(member, self.now());
      }
    }
    return peers;
  }

  /** Adapts the state of this mongod to its place in the config: a member, or removed. */
  private void settle() {
    Member own = self.member;
    if (own == null) {
      self.primacy.end("it is removed");
      self.heartbeats.stop();
      self.replication.dropSource();
      self.initialSync.stop();
      self.become(MemberState.REMOVED);
      return;
    }
    if (self.isPrimary() && own.priority() == 0) {
      self.primacy.end("it is no longer electable");
    }
    if (self.state == MemberState.STARTUP || self.state == MemberState.REMOVED) {
      join(own);
    }
    self.heartbeats.restart();
    self.elections.configChanged();
    self.replication.configChanged();
    self.commitment.check();
    self.elections.runIfAlone();
  }

  private void join(Member own) {
    if (own.arbiterOnly()) {
      self.become(MemberState.ARBITER);
    } else if (self.volume.oplog == Entry.NONE || self.volume.initialSync) {
      self.initialSync.start();
    } else {
      recover();
    }
  }

  /** Starts a member with data, from RECOVERING to SECONDARY. */
  void recover() {
    self.become(MemberState.RECOVERING);
    self.later(
        self.all.random.between(self.all.timing.recovery() / 3, self.all.timing.recovery()),
        () -> {
          if (self.state == MemberState.RECOVERING) {
            self.become(MemberState.SECONDARY);
            self.replication.check();
            self.elections.runIfAlone();
          }
        });
  }
}
