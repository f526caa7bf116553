package io.setkeeper.core.plan.storage;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.reconcile.ElectableSecondaries;
import io.setkeeper.core.state.FailoverSettings;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A set and the member that is replaced, as {@link Replace} needs them.
 *
 * @param snapshot with the answers of all mongods, as the primary's sidecar would take it
 * @param pod the name of the member's pod, which need not exist
 * @param held the wanted ordinals whose members a plan keeps from voting
 * @param isKubeletSilent whether the pod's node has stopped reporting, or the pod is still there
 *     long after its grace period
 * @param withoutPvc the age of the pod if it is pending and has no PVC; else zero
 */
public record ReplaceState(
    Snapshot snapshot,
    int ordinal,
    String pod,
    Stage stage,
    Set<Integer> held,
    boolean isKubeletSilent,
    Duration withoutPvc) {

  /** How far the replacement has come. */
  public enum Stage {
    NOT_BEGUN,
    /** The sidecars have the request to take the vote. */
    BEGUN,
    /** The old PVCs and their pod are deleted, but not gone. */
    DELETED,
    /** They are gone. */
    RENEWED
  }

  public ReplaceState {
    held = Set.copyOf(held);
  }

  /** The writable primary; empty if there is none, or if a member knows a later term. */
  Optional<Mongod.InSet> primary() {
    return snapshot.ownMongod() instanceof Mongod.InSet in
            && in.writable()
            && snapshot.latestTerm(in) == in.term()
        ? Optional.of(in)
        : SourcePrimary.of(snapshot).map(SourcePrimary::answer);
  }

  /** The member in the primary's config; empty if there is no primary, or no such member. */
  public Optional<Member> member() {
    return members().filter(this::isReplaced).findFirst();
  }

  /** The members that stay: neither those of a migration's source, nor those scaled down. */
  List<Member> lastingMembers() {
    boolean isMigrating = Situation.of(snapshot).migration().isPresent();
    return members()
        .filter(it -> ordinalOf(it).isPresent() ? !isScaledDown(it) : !isMigrating)
        .toList();
  }

  private boolean isScaledDown(Member member) {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
        && set.definesMembers()
        && !set.wants(ordinalOf(member).orElseThrow());
  }

  /** The name of a pod that the sidecars are about to add as an arbiter. */
  Optional<String> comingArbiter() {
    if (primary().isEmpty()
        || member().filter(SiteRole.STANDBY::includes).isPresent()
        || !(snapshot.statefulSet() instanceof StatefulSetView.Known set)) {
      return Optional.empty();
    }
    return set.ordinals()
        .filter(it -> set.annotations().member(it).arbiter())
        .filter(it -> members().noneMatch(member -> ordinalOf(member).equals(OptionalInt.of(it))))
        .mapToObj(it -> set.name() + "-" + it)
        .findFirst();
  }

  /** Whether the member is the primary. */
  public boolean isPrimary() {
    return primary().flatMap(Mongod.InSet::self).filter(this::isReplaced).isPresent();
  }

  /** Whether the member is the primary, and no other member can become primary. */
  boolean isOnlyElectable() {
    return isPrimary()
        && ElectableSecondaries.onlyElectable(snapshot, primary().orElseThrow()).isPresent();
  }

  boolean hasPod() {
    return snapshot.pod(ordinal).isPresent();
  }

  /** Whether there is a pod that its kubelet will not remove. */
  public boolean isAbandoned() {
    return hasPod() && isKubeletSilent;
  }

  /** Whether the member's mongod shows signs of life, and no kubelet is there to end it. */
  boolean runsWithoutKubelet() {
    boolean hasNoAddress = snapshot.pod(ordinal).flatMap(Pod::address).isEmpty();
    return (isKubeletSilent || hasNoAddress)
        && (!(snapshot.mongod(pod) instanceof Mongod.Unknown)
            || member().filter(this::isHeard).isPresent());
  }

  private boolean isHeard(Member member) {
    Mongod.InSet primary = primary().orElseThrow();
    // A member that has missed the last reconfig still waits as long as MongoDB does by default.
    Duration timeout =
        Collections.max(
            List.of(
                primary.config().failover().heartbeatTimeout(),
                FailoverSettings.MONGODB.heartbeatTimeout()));
    Duration recent = primary.heartbeatInterval().plus(timeout);
    return Stream.concat(Stream.of(primary), snapshot.otherMembers(primary))
        .flatMap(in -> in.peer(member.id()).stream())
        .anyMatch(peer -> peer.healthy() || peer.unheard().compareTo(recent) < 0);
  }

  /** Whether the mongod in the present pod says that it has the data. The primary may be wrong. */
  boolean reportsData() {
    return snapshot.pod(ordinal).filter(it -> !it.terminating()).isPresent()
        && member().filter(this::reportsReadable).isPresent();
  }

  /** The pod of another member that a plan keeps from voting. */
  Optional<String> otherHeld() {
    return held.stream()
        .filter(other -> other != ordinal)
        .sorted()
        .findFirst()
        .map(other -> pod.substring(0, pod.lastIndexOf('-') + 1) + other);
  }

  /** The pod or the host of another member that has no data yet. */
  Optional<String> otherSyncing() {
    return members()
        .filter(member -> !isReplaced(member) && syncs(member))
        .filter(member -> !SiteRole.STANDBY.includes(member) || ordinalOf(member).isPresent())
        .findFirst()
        .map(member -> podOf(member).map(Pod::name).orElse(member.host().toString()));
  }

  private boolean syncs(Member member) {
    return podOf(member)
            .filter(it ->
                snapshot.mongod(it.name()) instanceof Mongod.Uninitiated
                    || (it.seed().running() && !member.voting()))
            .isPresent()
        || primary()
            .flatMap(in -> in.peer(member.id()))
            .filter(peer -> peer.healthy() && peer.state() == MemberState.STARTUP2)
            .isPresent();
  }

  /**
   * A voter that is no pod, and is not healthy. It may be a former address of this very pod, whose
   * volume then still counts for a vote.
   */
  Optional<Member> unexplainedVoter() {
    return members()
        .filter(member -> member.voting() && ordinalOf(member).isEmpty())
        .filter(member -> !SiteRole.ACTIVE.includes(member))
        .filter(member ->
            primary().flatMap(in -> in.peer(member.id())).filter(PeerView::healthy).isEmpty())
        .findFirst();
  }

  /** The number of other voters that have the present data, are healthy, and stay. */
  int otherHealthyVoters() {
    Mongod.InSet primary = primary().orElseThrow();
    return Quorum.of(
            primary.config().without(it -> isReplaced(it) || it.delaySecs() > 0 || !stays(it)),
            primary)
        .healthy();
  }

  /** Whether the set has a primary, and another member is not there. */
  boolean isOtherUnavailable() {
    return members().anyMatch(member -> !isReplaced(member) && !stays(member));
  }

  /** Of a member that is no pod, only the primary's view is known. */
  private boolean stays(Member member) {
    return ordinalOf(member).isEmpty()
        || (reportsReadable(member) && podOf(member).filter(it -> !mayEnd(it)).isPresent());
  }

  private boolean mayEnd(Pod other) {
    return other.terminating()
        || (snapshot.record() instanceof PersistedState.Initiated record
            && record.departures().contains(other.name()));
  }

  private boolean reportsReadable(Member member) {
    return podOf(member)
        .flatMap(it -> snapshot.inSet(primary().orElseThrow().config(), it))
        .filter(in -> in.selfId() == member.id() && in.state().readable())
        .isPresent();
  }

  private Stream<Member> members() {
    return primary().stream().flatMap(in -> in.config().members().stream());
  }

  private boolean isReplaced(Member member) {
    return ordinalOf(member).equals(OptionalInt.of(ordinal));
  }

  private Optional<Pod> podOf(Member member) {
    return ordinalOf(member).stream().boxed().findFirst().flatMap(snapshot::pod);
  }

  /** A member whose pod is missing is known by its name. */
  private OptionalInt ordinalOf(Member member) {
    Optional<Pod> named = snapshot.pod(member.host());
    if (named.isPresent()) {
      return OptionalInt.of(named.get().ordinal());
    }
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
        ? MemberNames.presumedOrdinal(snapshot, set, member.host()).stream()
            .filter(it -> snapshot.pod(it).isEmpty())
            .findFirst()
        : OptionalInt.empty();
  }
}
