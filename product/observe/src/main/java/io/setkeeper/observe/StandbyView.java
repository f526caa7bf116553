package io.setkeeper.observe;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.reconcile.SiteRules;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The standby of a replica set, as the mongods of either site see it. Status and metrics share it.
 * Pure.
 *
 * @param observer the answer with this site's newest config; empty if no pod is a member
 * @param applied the newest write that a member of the standby is known to have
 */
public record StandbyView(
    Sites sites, State state, Optional<Mongod.InSet> observer, Optional<OpTime> applied) {
  /** The state of the standby. */
  public enum State {
    /** None of its members has usable data yet. */
    SYNCING,
    /** At least one of its members is a secondary that is in contact with the active site. */
    REPLICATING,
    /** The roles have been exchanged, and the new standby still has votes. */
    SWITCHING,
    /** The active site reaches none of its members, or they see no primary. */
    DISCONNECTED,
    /** The active site's config has none of its members, as after a promotion. */
    MISSING,
    /** It was active until the other site was promoted, and still has its data from then. */
    FENCED,
    /** It was removed on request, and does not join again. */
    REMOVED;

    /** The name in JSON and in metrics. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Sites NOT_JOINED = new Sites(SiteRole.STANDBY, List.of(), List.of());

  /**
   * Empty if the set has no standby, or no mongod of an active site answers.
   *
   * @param decision the sidecars' decision, which is all that a report says about a removed mongod
   */
  public static Optional<StandbyView> of(Snapshot snapshot, Decision decision) {
    Situation situation = Situation.of(snapshot);
    Optional<Join> join = situation.join();
    if (situation.migration().isPresent()) {
      return Optional.empty();
    }
    if (join.filter(it -> it.phase() == Join.Phase.LEAVE).isPresent()) {
      return Optional.of(outside(State.REMOVED));
    }
    if (List.of(SiteRules.FENCED, StandbyPromotion.AWAITED).contains(decision.reason().rule())
        || StandbyPromotion.isFenced(snapshot)) {
      return Optional.of(outside(State.FENCED));
    }
    return Sites.newestMember(snapshot)
        .flatMap(in -> Sites.of(snapshot, in.config()).map(sites -> seenBy(snapshot, sites, in)))
        .or(() -> join.map(it -> withoutMembers(snapshot, it)));
  }

  private static StandbyView outside(State state) {
    return new StandbyView(NOT_JOINED, state, Optional.empty(), Optional.empty());
  }

  private static StandbyView withoutMembers(Snapshot snapshot, Join join) {
    if (join.phase().takesOver()) {
      return new StandbyView(
          new Sites(SiteRole.ACTIVE, List.of(), List.of()),
          State.SWITCHING,
          Optional.empty(),
          Optional.empty());
    }
    boolean isNew =
        join.added().isEmpty()
            || snapshot.mongods().values().stream().anyMatch(Mongod.Uninitiated.class::isInstance);
    return outside(isNew ? State.SYNCING : State.DISCONNECTED);
  }

  private static StandbyView seenBy(Snapshot snapshot, Sites sites, Mongod.InSet observer) {
    // A member's own answer is up to one heartbeat newer than what the observer knows of it.
    Stream<PeerView> answers =
        Sites.members(snapshot)
            .filter(_ -> sites.role() == SiteRole.STANDBY)
            .flatMap(it -> it.peer(it.selfId()).stream());
    Optional<OpTime> applied =
        Stream.concat(reached(observer, sites.standby()), answers)
            .filter(it -> it.state().readable() && !it.applied().isNone())
            .map(PeerView::applied)
            .max(Comparator.naturalOrder());
    return new StandbyView(
        sites, state(sites, observer, applied.isPresent()), Optional.of(observer), applied);
  }

  private static State state(Sites sites, Mongod.InSet observer, boolean hasData) {
    if (sites.isSwitching()) {
      return State.SWITCHING;
    }
    if (sites.standby().isEmpty()) {
      return State.MISSING;
    }
    boolean isConnected =
        sites.role() == SiteRole.ACTIVE
            ? reached(observer, sites.other()).findAny().isPresent()
            : observer.primary().isPresent();
    if (!isConnected) {
      return State.DISCONNECTED;
    }
    return hasData ? State.REPLICATING : State.SYNCING;
  }

  private static Stream<PeerView> reached(Mongod.InSet observer, List<Member> members) {
    return members.stream()
        .flatMap(it -> observer.peer(it.id()).stream())
        .filter(PeerView::healthy);
  }

  /** Whether any member of the other site answers heartbeats. */
  public boolean reachesOtherSite() {
    return observer.flatMap(it -> reached(it, sites.other()).findAny()).isPresent();
  }

  /**
   * The seconds of writes that a promotion would lose; empty unless both sites' positions are
   * known.
   */
  public OptionalLong lagSeconds() {
    return applied.map(this::secondsBehind).orElseGet(OptionalLong::empty);
  }

  /** The lag without a delay that all of the standby's members are configured to have. */
  public OptionalLong lagBeyondDelay() {
    long delay = sites.standby().stream().mapToLong(Member::delaySecs).min().orElse(0);
    return lagSeconds().stream().map(it -> Math.max(0, it - delay)).findAny();
  }

  /** How far a position is behind the primary's; empty without a primary. */
  public OptionalLong secondsBehind(OpTime position) {
    return observer.flatMap(in -> in.primary().flatMap(it -> in.peer(it.id()))).stream()
        .filter(_ -> !position.isNone())
        .mapToLong(primary -> position.secondsBehind(primary.applied()))
        .findFirst();
  }

  /** The time of the standby's newest write. */
  public Optional<Instant> dataTime() {
    return applied.map(it -> Instant.ofEpochSecond(it.seconds()));
  }
}
