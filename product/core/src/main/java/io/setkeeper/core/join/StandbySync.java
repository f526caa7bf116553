package io.setkeeper.core.join;

import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The sync source that a standby's member should have, to spare the link and the primary. Each
 * sidecar decides for its own mongod, from what that sees:
 *
 * <pre>
 *   a* → b → 0, and 0 → 1 and 2
 * </pre>
 *
 * <p>An initial sync can copy a hidden member. But a secondary leaves a hidden source as soon as a
 * heartbeat shows a visible member ahead of it, also after {@code replSetSyncFrom} (measured;
 * source: topology_coordinator.cpp). So only a visible member relays the oplog.
 *
 * <p>Why this is safe: no config changes, and no majority depends on these members. A request holds
 * for one choice, so mongod still leaves a source that fails or lags, without a sidecar. Requests
 * can't form a cycle, however outdated the heartbeats are: a visible secondary is sent only to a
 * lower {@code _id} or the other site, and no secondary to a hidden or syncing member.
 */
public record StandbySync(Snapshot snapshot, Mongod.InSet own, Sites sites, Member primary) {
  /** An idle primary writes every 10 s, so a member that has caught up can seem so far behind. */
  private static final long LAG_TO_CHOOSE = 11;

  private static final long LAG_TO_LEAVE = 20;

  /** A request restarts an initial sync, and mongod exits after ten attempts. */
  private static final int MAX_FAILED_ATTEMPTS = 3;

  /**
   * What a mongod reports about replication.
   *
   * @param sources the {@code _id} of each member's sync source, by the member's own
   * @param failedAttempts those of its initial sync
   * @param copied the share of the data that the current attempt has copied, from 0 to 1
   */
  public record Status(Map<Integer, Integer> sources, long failedAttempts, double copied) {}

  /** Empty unless this sidecar's mongod replicates for a standby, and sees a primary. */
  public static Optional<StandbySync> of(Snapshot snapshot) {
    if (snapshot.statefulSet().paused()
        || !(snapshot.ownMongod() instanceof Mongod.InSet own)
        || own.self().filter(Sites::isAnnounced).isPresent()
        || (own.state() != MemberState.SECONDARY && own.state() != MemberState.STARTUP2)) {
      return Optional.empty();
    }
    return Sites.of(snapshot, own.config())
        .filter(it -> it.role() == SiteRole.STANDBY && !it.isSwitching())
        .flatMap(sites -> own.primary().map(it -> new StandbySync(snapshot, own, sites, it)));
  }

  /** A secondary accepts only a source that is ahead, so the primary must be taking writes. */
  public boolean canMoveSince(OpTime earlier) {
    OpTime now = applied(primary);
    return own.state() == MemberState.STARTUP2
        || (!now.equals(earlier) && (now.increment() > 1 || earlier.secondsBehind(now) < 10));
  }

  /** The member to sync from; empty to leave mongod alone. */
  public Optional<Member> betterSource(Status status) {
    Optional<Member> current = own.config().member(status.sources().getOrDefault(own.selfId(), -1));
    if (own.state() == MemberState.STARTUP2) {
      return forInitialSync(current, status);
    }
    return current.flatMap(it -> forOplog(it, status));
  }

  private Optional<Member> forInitialSync(Optional<Member> current, Status status) {
    if (status.failedAttempts() >= (current.isEmpty() ? 1 : MAX_FAILED_ATTEMPTS)
        || status.copied() > 0.5
        || current.filter(sites.own()::contains).isPresent()) {
      return Optional.empty();
    }
    Optional<Member> sibling = candidates(sites.own(), Long.MAX_VALUE).findFirst();
    return sibling.isEmpty() && current.orElse(primary).equals(primary)
        ? activeSecondary(status)
        : sibling;
  }

  private Optional<Member> forOplog(Member current, Status status) {
    boolean isUsable = isFit(current, LAG_TO_LEAVE);
    if (isUsable && sites.own().contains(current)) {
      return Optional.empty();
    }
    boolean isHidden = own.self().filter(Member::hidden).isPresent();
    Optional<Member> relay =
        candidates(sites.own(), LAG_TO_CHOOSE)
            .filter(it -> !it.hidden() && (isHidden || it.id() < own.selfId()))
            .filter(it -> followsPrimary(it, status))
            .findFirst();
    if (relay.isPresent() || isUsable) {
      return relay;
    }
    return Optional.of(activeSecondary(status).orElse(primary)).filter(it -> !it.equals(current));
  }

  private Optional<Member> activeSecondary(Status status) {
    return candidates(sites.other(), LAG_TO_CHOOSE)
        .filter(it -> !it.hidden() && followsPrimary(it, status))
        .findFirst();
  }

  private Stream<Member> candidates(List<Member> site, long lag) {
    return site.stream()
        .filter(it -> it.id() != own.selfId() && isFit(it, lag))
        .sorted(Comparator.comparingInt(Member::id));
  }

  /** Whether a member is a healthy secondary that stays, and lags by at most so many seconds. */
  private boolean isFit(Member member, long lag) {
    return !member.equals(primary)
        && member.delaySecs() == 0
        && Quorum.isHealthy(member, own)
        && snapshot.pod(member.host()).filter(Pod::terminating).isEmpty()
        && applied(member).secondsBehind(applied(primary)) <= lag;
  }

  public OpTime applied(Member member) {
    return own.peer(member.id()).map(PeerView::applied).orElse(OpTime.NONE);
  }

  /** Whether the primary's oplog reaches a member without passing through this one. */
  private boolean followsPrimary(Member member, Status status) {
    Set<Integer> passed = new HashSet<>(Set.of(own.selfId()));
    int id = member.id();
    while (id != primary.id() && passed.add(id)) {
      id = status.sources().getOrDefault(id, id);
    }
    return id == primary.id();
  }
}
