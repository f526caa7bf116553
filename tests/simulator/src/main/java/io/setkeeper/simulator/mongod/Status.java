package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The state of a mongod as the production adapter derives it from the replies (module mongodb,
 * MongodProbe).
 */
final class Status {
  private static final Comparator<PeerView> BY_ID = Comparator.comparingInt(PeerView::id);

  private Status() {}

  static Mongod of(MongodContext self) {
    if (!self.alive || !self.listening) {
      return new Mongod.Unknown("connection refused", true);
    }
    if (self.frozen) {
      return new Mongod.Unknown("no answer in time", false);
    }
    if (self.quiesces) {
      return new Mongod.Unknown("it is shutting down", false);
    }
    ReplicaSetConfig config = self.config;
    if (config == null) {
      return self.volume.config.isPresent()
          ? new Mongod.Unknown("it is starting, and has not loaded its config yet", false)
          : new Mongod.Uninitiated(self.volume.isEmpty(), Optional.empty());
    }
    Member own = self.member;
    return own == null
        ? new Mongod.Removed(Optional.of(withoutMarks(config)), self.volume.oplog.at())
        : member(self, config, own);
  }

  private static Mongod member(MongodContext self, ReplicaSetConfig config, Member own) {
    boolean writable = self.primacy.writable();
    return new Mongod.InSet(
        own.id(),
        self.state,
        writable,
        self.term,
        writable ? config : withoutMarks(config),
        writable && self.commitment.isCommitted(true),
        peers(self, config, own),
        config.failover().heartbeatInterval(),
        self.all.defaultWriteConcern(),
        writable
            ? Optional.of(new Compatibility(self.release, self.volume.oplog.features(), false))
            : Optional.empty());
  }

  private static List<PeerView> peers(MongodContext self, ReplicaSetConfig config, Member own) {
    List<PeerView> views = new ArrayList<>(config.members().size());
    for (Member member : config.members()) {
      Peer peer = member.id() == own.id() ? null : self.peer(member.id());
      views.add(peer == null ? own(self, own) : view(self, peer));
    }
    // Recorded: sorted by _id, whatever the order in the config.
    views.sort(BY_ID);
    return views;
  }

  private static PeerView own(MongodContext self, Member own) {
    OpTime applied = own.arbiterOnly() ? OpTime.NONE : self.volume.oplog.at();
    return PeerView.of(own.id(), self.state, true, applied);
  }

  private static PeerView view(MongodContext self, Peer peer) {
    // As the adapter reads it: a failed heartbeat to a dead member is recent too. So for an
    // unhealthy member, the last heartbeat that it sent counts. If it never sent one, its silence
    // dates from 1970.
    return new PeerView(
        peer.member.id(),
        peer.state,
        peer.up,
        peer.applied,
        since(self, peer.up ? peer.lastHeartbeat : peer.lastReceived),
        since(self, peer.lastReceived));
  }

  private static Duration since(MongodContext self, long moment) {
    return Duration.ofMillis(
        moment == Peer.NEVER ? self.all.timeline.instant().toEpochMilli() : self.now() - moment);
  }

  /**
   * Removes {@code newlyAdded}, which replSetGetConfig hides. The adapter reads it only from the
   * stored config of a primary.
   */
  private static ReplicaSetConfig withoutMarks(ReplicaSetConfig config) {
    for (Member member : config.members()) {
      if (member.newlyAdded()) {
        return config.withMembers(
            config.members().stream().map(m -> Reconfiguration.newlyAdded(m, false)).toList());
      }
    }
    return config;
  }
}
