package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;

/** Another member, as a mongod knows it (source: member_data.cpp). */
final class Peer {
  /** The config version that a mongod without a config reports. */
  static final ConfigVersion NO_CONFIG = new ConfigVersion(-1, -2);

  /** Not yet, or never. */
  static final long NEVER = -1;

  final Member member;
  MemberState state = MemberState.UNKNOWN;
  boolean up;
  long term;

  /**
   * The last entry that the member has applied, according to its last heartbeat. None while the
   * member is down.
   */
  OpTime applied = OpTime.NONE;

  /**
   * The furthest entry that the member ever reported. The commit point relies on it, even if the
   * member was wiped since.
   */
  OpTime durable = OpTime.NONE;

  ConfigVersion config = NO_CONFIG;
  boolean electable;

  /**
   * When a heartbeat to the member last succeeded or failed. A failed one counts (recorded:
   * failover, 220).
   */
  long lastHeartbeat = NEVER;

  /** When the last heartbeat from the member arrived. */
  long lastReceived = NEVER;

  /** When the last message from the member arrived. */
  long lastUpdate;

  /** When the member last answered a heartbeat. */
  long lastAnswer = NEVER;

  /** Whether the last heartbeat timed out. If it was refused, the member's sockets are closed. */
  boolean silent;

  /** Since when the member has not answered heartbeats. */
  long unansweredSince = NEVER;

  /** Whether a heartbeat to the member succeeded or failed since this mongod won its election. */
  boolean knownSinceElection;

  Peer(Member member, long now) {
    this.member = member;
    this.lastUpdate = now;
  }

  /** Returns the same member, with its entry in another config. */
  Peer in(Member changed) {
    if (changed.equals(member)) {
      return this;
    }
    Peer peer = new Peer(changed, lastUpdate);
    peer.state = state;
    peer.up = up;
    peer.term = term;
    peer.applied = applied;
    peer.durable = durable;
    peer.config = config;
    peer.electable = electable;
    peer.lastHeartbeat = lastHeartbeat;
    peer.lastReceived = lastReceived;
    peer.lastAnswer = lastAnswer;
    peer.silent = silent;
    peer.unansweredSince = unansweredSince;
    peer.knownSinceElection = knownSinceElection;
    return peer;
  }

  void answered(Heartbeats.Answer answer, long now) {
    up = true;
    state = answer.state();
    term = answer.term();
    applied = answer.applied();
    config = answer.version();
    electable = answer.electable();
    lastHeartbeat = now;
    lastUpdate = now;
    lastAnswer = now;
    silent = false;
    unansweredSince = NEVER;
    knownSinceElection = true;
    reached(answer.applied());
  }

  void failed(long now, boolean timedOut) {
    silent = timedOut;
    up = false;
    state = MemberState.DOWN;
    applied = OpTime.NONE;
    electable = false;
    lastHeartbeat = now;
    knownSinceElection = true;
  }

  /** Notes that the member has everything up to an entry. Returns whether that is new. */
  boolean reached(OpTime at) {
    if (at.compareTo(durable) <= 0) {
      return false;
    }
    durable = at;
    return true;
  }

  /** Returns whether this mongod can sync from the member. */
  boolean readable() {
    return up && state.readable();
  }
}
