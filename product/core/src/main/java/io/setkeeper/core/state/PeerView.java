package io.setkeeper.core.state;

import java.time.Duration;

/**
 * How one mongod sees a member of its set, from replSetGetStatus.
 *
 * @param id the member's {@code _id}
 * @param healthy {@code health: 1}. It can be 12 s out of date after the member died (recorded), so
 *     {@code silence} must be checked too.
 * @param applied the last operation that the member is known to have applied
 * @param silence the time since the member's last sign of life; zero for the mongod itself. For a
 *     healthy member, it is the time since its last answer to a heartbeat ({@code date} minus
 *     {@code lastHeartbeat}). For any other, it is the time since it last sent one ({@code
 *     lastHeartbeatRecv}), because {@code lastHeartbeat} stays recent for a dead member too
 *     (recorded).
 * @param unheard the time since the member last sent a heartbeat ({@code lastHeartbeatRecv}); zero
 *     for the mongod itself. It is long if this mongod reaches the member, but the member can't
 *     reach it.
 * @param stalled whether the member's sidecar reports that it makes no write durable, which
 *     heartbeats don't show. The {@link Snapshot} adds this.
 */
public record PeerView(
    int id,
    MemberState state,
    boolean healthy,
    OpTime applied,
    Duration silence,
    Duration unheard,
    boolean stalled) {
  /** A member as replSetGetStatus shows it. */
  public PeerView(
      int id,
      MemberState state,
      boolean healthy,
      OpTime applied,
      Duration silence,
      Duration unheard) {
    this(id, state, healthy, applied, silence, unheard, false);
  }

  /** The same member, stalled. */
  public PeerView asStalled() {
    return new PeerView(id, state, healthy, applied, silence, unheard, true);
  }

  /**
   * Whether the member looks like one without data, in its initial sync. For a moment after its
   * start, a member with data looks the same: in STARTUP2, a mongod reports no operation to the
   * others (source: topology_coordinator.cpp). STARTUP shows nothing: in this state the member has
   * not read its oplog yet.
   */
  public boolean isEmpty() {
    return state == MemberState.STARTUP2 && applied.isNone();
  }

  /** A member that answered just now. */
  public static PeerView of(int id, MemberState state, boolean healthy, OpTime applied) {
    return new PeerView(id, state, healthy, applied, Duration.ZERO, Duration.ZERO);
  }
}
