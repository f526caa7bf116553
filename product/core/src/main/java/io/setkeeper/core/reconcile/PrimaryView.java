package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** The snapshot as the primary sees it. The rules for an initiated set read it. */
final class PrimaryView {
  /** A new standby can't read which {@code _id}s the active site's former members had. */
  private static final int SKIPPED_IDS = 50;

  private final Snapshot snapshot;
  private final StatefulSetView.Known wanted;
  private final Mongod.InSet own;
  private final Policy policy;
  private final Map<HostPort, OptionalInt> ordinals = new HashMap<>();
  private final List<Member> podMembers;
  private final Optional<Sites> sites;

  /**
   * @param own the writable primary. A secondary's answer is enough for questions about the config
   *     and the StatefulSet, but not about health or lag.
   */
  PrimaryView(Snapshot snapshot, StatefulSetView.Known wanted, Mongod.InSet own, Policy policy) {
    this.snapshot = snapshot;
    this.wanted = wanted;
    this.own = own;
    this.policy = policy;
    List<Member> members = new ArrayList<>();
    for (Member member : own.config().members()) {
      if (ordinal(member).isPresent()) {
        members.add(member);
      }
    }
    members.sort(Comparator.comparingInt(m -> ordinal(m).orElseThrow()));
    this.podMembers = List.copyOf(members);
    this.sites = Sites.of(snapshot, own.config());
  }

  Situation situation() {
    return Situation.of(snapshot);
  }

  /** The two sites; empty unless the set has a standby. */
  Optional<Sites> sites() {
    return sites;
  }

  /** Whether the sidecars of the other site manage this member. */
  boolean isOfOtherSite(Member member) {
    return sites.filter(it -> it.other().contains(member)).isPresent();
  }

  Snapshot snapshot() {
    return snapshot;
  }

  StatefulSetView.Known wanted() {
    return wanted;
  }

  /** The writable primary: this sidecar's mongod, or a member of a migration's source. */
  Mongod.InSet own() {
    return own;
  }

  Policy policy() {
    return policy;
  }

  ReplicaSetConfig config() {
    return own.config();
  }

  Quorum quorum() {
    return quorumOf(config());
  }

  /**
   * The quorum of a config. A member whose pod is being replaced does not count: it is healthy, but
   * about to end.
   */
  Quorum quorumOf(ReplicaSetConfig next) {
    return Quorum.of(next, own, this::stays);
  }

  /** The decision to install a config. Its reason has the quorum before and after. */
  Decision reconfig(ReplicaSetConfig next, String rule, String what, String why) {
    Reason reason = Reason.of(rule, what, why).with(quorum(), quorumOf(next));
    return new Decision.Act(
        new Action.Reconfig(config(), sites.map(it -> it.tagged(config(), next)).orElse(next)),
        reason);
  }

  /** Whether the member counts as healthy in a quorum. */
  boolean isCounted(Member member) {
    return Quorum.isHealthy(member, own) && stays(member);
  }

  private boolean stays(Member member) {
    return isSelf(member) || !(isBeingReplaced(member) || MemberPods.isGone(snapshot, member));
  }

  /**
   * Whether the member's pod is terminating, or may terminate, and the StatefulSet recreates it.
   */
  boolean isBeingReplaced(Member member) {
    return TerminationGrants.isRecorded(snapshot, config(), member)
        || MemberPods.of(snapshot, config(), member)
            .filter(pod -> pod.terminating() && wanted.wants(pod.ordinal()))
            .isPresent();
  }

  /** The name of a member for a person: its pod's name if it is a pod, or else its host. */
  String name(Member member) {
    return MemberNames.of(snapshot, member);
  }

  /** Whether the member is the primary itself. */
  boolean isSelf(Member member) {
    return member.id() == own.selfId();
  }

  /** The members that are pods of this StatefulSet, by ordinal. */
  List<Member> podMembers() {
    return podMembers;
  }

  /** The members that are not pods of this StatefulSet, as far as their names show. */
  List<Member> otherMembers() {
    return config().members().stream().filter(m -> ordinal(m).isEmpty()).toList();
  }

  /** The members of the source; empty if the pods depend on none. */
  List<Member> sourceMembers() {
    return situation().sourceMembers(snapshot, config());
  }

  /** Whether a member of a migration's source has a vote. */
  boolean sourceVotes() {
    return sourceMembers().stream().anyMatch(m -> m.votes() > 0);
  }

  /** The decision, unless it is an action that is based on a cached view. */
  Decision afterFreshRead(Decision decision) {
    return wanted.fresh() || !(decision instanceof Decision.Act)
        ? decision
        : new Decision.ReadAgain(
            Reason.of(
                decision.reason().rule(),
                "Reading everything again before the next step",
                "the cached phase may be out of date"));
  }

  /** The ordinal of a member that is a pod of this StatefulSet; empty for every other member. */
  OptionalInt ordinal(Member member) {
    return ordinals.computeIfAbsent(
        member.host(), host -> MemberNames.ordinal(snapshot, wanted, host));
  }

  /** Whether the StatefulSet wants the member. */
  boolean isWanted(Member member) {
    OptionalInt ordinal = ordinal(member);
    return ordinal.isPresent() && wanted.wants(ordinal.getAsInt());
  }

  /**
   * Whether the member was scaled down: it is a pod of the StatefulSet, which does not want it any
   * more.
   */
  boolean isScaledDown(Member member) {
    return wanted.definesMembers() && ordinal(member).isPresent() && !isWanted(member);
  }

  /**
   * Whether a person ordered the removal of the member. A request does not remove pods, with one
   * exception: an arbiter whose annotation no longer says that it is one. That can't change on a
   * member, so the arbiter is removed, and comes back as a data-bearing member.
   */
  boolean isRemovalOrdered(Member member) {
    return wanted.annotations().removals().contains(member.host())
        && (ordinal(member).isEmpty() || isArbiterNoMore(member));
  }

  private boolean isArbiterNoMore(Member member) {
    return member.arbiterOnly()
        && wanted.definesMembers()
        && ordinal(member).stream()
            .allMatch(
                o -> wanted.annotations().isKnown(o) && !wanted.annotations().member(o).arbiter());
  }

  /**
   * Whether the member is healthy and caught up. The primary sees it as PRIMARY or SECONDARY, has a
   * recent heartbeat from it, and sees it within the allowed lag. And the member itself does not
   * report an empty volume: what the primary sees may be older.
   */
  boolean isCaughtUp(Member member) {
    return Quorum.isHealthy(member, own)
        && !isWiped(member)
        && secondsBehind(member) <= allowedLag(member);
  }

  /** The number of seconds that the member lags behind the primary, as the primary knows it. */
  long secondsBehind(Member member) {
    return own.peer(member.id())
        .map(PeerView::applied)
        .orElse(OpTime.NONE)
        .secondsBehind(own.applied());
  }

  /**
   * The number of seconds that a member may lag to get its vote. A delayed member also lags by its
   * delay.
   */
  long allowedLag(Member member) {
    return policy.promotionLag().toSeconds() + member.delaySecs();
  }

  /** Whether the member could be elected now. */
  boolean isElectable(Member member) {
    return member.voting()
        && member.priority() > 0
        && isCaughtUp(member)
        && !MemberPods.isGone(snapshot, member);
  }

  /** The member that is this pod, by its full or shortened name, not by its address. */
  Optional<Member> memberOf(Pod pod) {
    return config()
        .member(pod.host())
        .or(() ->
            config().members().stream()
                .filter(m -> ordinal(m).equals(OptionalInt.of(pod.ordinal())))
                .findFirst());
  }

  /** The member's state as the primary sees it; DOWN if the primary does not see it. */
  MemberState state(Member member) {
    return own.peer(member.id())
        .map(p -> p.healthy() ? p.state() : MemberState.DOWN)
        .orElse(MemberState.DOWN);
  }

  /** Whether the member has no data, as the primary sees it or as the member itself reports. */
  boolean isWiped(Member member) {
    boolean saysSo =
        snapshot
            .pod(member.host())
            .filter(pod -> snapshot.mongod(pod.name()) instanceof Mongod.Uninitiated)
            .isPresent();
    return !isSelf(member)
        && !member.arbiterOnly()
        && (isSeenEmpty(member) || saysSo || asksForSeed(member));
  }

  /** Whether its pod asks to be seeded. If the member is healthy, the request may be an old one. */
  boolean asksForSeed(Member member) {
    OptionalInt ordinal = ordinal(member);
    return ordinal.isPresent()
        && snapshot.pod(ordinal.getAsInt()).filter(pod -> pod.seed().requested()).isPresent()
        && !Quorum.isHealthy(member, own);
  }

  /** Whether the member itself reports that it has data, and is not in its initial sync. */
  boolean reportsData(Member member) {
    return snapshot
        .pod(member.host())
        .filter(pod ->
            snapshot.mongod(pod.name()) instanceof Mongod.InSet in
                && (in.state() == MemberState.SECONDARY || in.state() == MemberState.RECOVERING))
        .isPresent();
  }

  /** Whether the primary sees the member without data. */
  boolean isSeenEmpty(Member member) {
    return own.peer(member.id()).filter(PeerView::healthy).filter(PeerView::isEmpty).isPresent();
  }

  /**
   * The base for which new {@code _id}s are reserved. It has the term of the election, not of the
   * config: a forced config has no term, and gets none under later primaries (recorded:
   * majority_lost).
   */
  ConfigVersion reservationBase() {
    return new ConfigVersion(own.term(), config().version().version());
  }

  /** The highest {@code _id} that may have been used, as far as record and config show. */
  int highestId() {
    int unknown = sites.isPresent() && !SiteRole.isUsedIn(config()) ? SKIPPED_IDS : 0;
    return snapshot.record() instanceof PersistedState.Initiated record
        ? Math.max(record.highestIdBefore(reservationBase()), Sites.highestId(config()) + unknown)
        : config().highestId();
  }
}
