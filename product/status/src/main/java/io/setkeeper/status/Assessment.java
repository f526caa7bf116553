package io.setkeeper.status;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.IntendedLag;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.SetStatus.Issue;
import io.setkeeper.status.migration.SourceDryRun;
import io.setkeeper.status.problem.DisplayedState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The conversion of a snapshot into a status. Pure. */
public final class Assessment {
  private Assessment() {}

  /**
   * The status of a set.
   *
   * @param observed a snapshot that was taken from outside
   * @param pods the pods as they are shown
   * @param rss the resident memory of a process in MiB, by its id; negative if unknown
   */
  public static SetStatus of(
      MongoSet set, Snapshot observed, List<PodInfo> pods, Instant now, ToLongFunction<Long> rss) {
    return of(
        set, SourceDryRun.ofSet(observed, pods, Policy.of(set.setName()), now), pods, now, rss);
  }

  /** The same for a decision that is known already. */
  static SetStatus of(
      MongoSet set, DryRun dryRun, List<PodInfo> pods, Instant now, ToLongFunction<Long> rss) {
    Policy policy = Policy.of(set.setName());
    Snapshot snapshot = dryRun.snapshot();
    Decision decision = dryRun.decision();
    Optional<Mongod.InSet> seen =
        snapshot.ownMongod() instanceof Mongod.InSet in ? Optional.of(in) : Optional.empty();
    Optional<String> primary = seen.filter(Mongod.InSet::writable).map(_ -> snapshot.self());
    List<SetStatus.MemberStatus> members = seen.map(in -> members(snapshot, in)).orElse(List.of());
    List<Issue> issues =
        Stream.concat(
                conditions(snapshot),
                seen.stream()
                    .flatMap(in ->
                        issues(snapshot, in, needed(snapshot, in, members), pods, policy).stream()))
            .toList();
    return new SetStatus(
            set.setName(),
            decision instanceof Decision.Converged,
            issues,
            primary,
            seen.map(in -> in.config().version()),
            members,
            new SetStatus.SidecarStatus(
                primary.or(
                    () -> SourcePrimary.of(snapshot).map(_ -> SourceDryRun.sidecar(snapshot))),
                decision.reason().what(),
                decision.reason().why(),
                decision.reason().awaited(),
                snapshot.statefulSet().paused()),
            processes(pods, rss),
            MongodVersion.UNKNOWN,
            List.of(),
            Optional.empty())
        .withHasPlannedChange(PlannedChange.explains(issues, dryRun, pods, now));
  }

  /**
   * The members that count for this site's health. Those of the other site count only in a switch.
   */
  private static List<SetStatus.MemberStatus> needed(
      Snapshot snapshot, Mongod.InSet seen, List<SetStatus.MemberStatus> members) {
    List<Member> other =
        Sites.of(snapshot, seen.config())
            .filter(it -> !it.isSwitching())
            .map(Sites::other)
            .orElse(List.of());
    return members.stream()
        .filter(member -> other.stream().noneMatch(it -> it.id() == member.id()))
        .toList();
  }

  private static List<SetStatus.MemberStatus> members(Snapshot snapshot, Mongod.InSet seen) {
    Optional<OpTime> newest =
        seen.peers().stream()
            .filter(peer -> peer.state() == MemberState.PRIMARY)
            .map(PeerView::applied)
            .findFirst();
    return seen.config().members().stream()
        .map(member -> member(snapshot, member, seen.peer(member.id()), newest))
        .toList();
  }

  private static SetStatus.MemberStatus member(
      Snapshot snapshot, Member member, Optional<PeerView> peer, Optional<OpTime> newest) {
    OptionalLong lag =
        applied(snapshot, member, peer)
            .flatMap(applied -> newest.map(applied::secondsBehind))
            .map(OptionalLong::of)
            .orElseGet(OptionalLong::empty);
    return new SetStatus.MemberStatus(
        member.id(),
        member.host().toString(),
        snapshot.pod(member.host()).map(Pod::name),
        DisplayedState.of(snapshot, member).name(),
        member.voting() ? member.votes() : 0,
        member.priority(),
        peer.filter(PeerView::healthy).isPresent() ? 1 : 0,
        lag);
  }

  /**
   * The last operation that a member has applied. The primary's knowledge of it may be one
   * heartbeat old, which after a quiet time looks like a long lag. So the member's own answer
   * counts too, and the later one is used.
   */
  private static Optional<OpTime> applied(
      Snapshot snapshot, Member member, Optional<PeerView> peer) {
    Optional<OpTime> itself =
        snapshot
            .pod(member.host())
            .map(pod -> snapshot.mongod(pod.name()))
            .flatMap(mongod ->
                mongod instanceof Mongod.InSet in && in.selfId() == member.id()
                    ? Optional.of(in.applied())
                    : Optional.empty());
    return Stream.of(peer.filter(PeerView::healthy).map(PeerView::applied), itself)
        .flatMap(Optional::stream)
        .filter(applied -> !applied.isNone())
        .max(Comparator.naturalOrder());
  }

  private static List<SetStatus.PodProcess> processes(
      List<PodInfo> pods, ToLongFunction<Long> rss) {
    return pods.stream()
        .flatMap(pod ->
            pod.containers().stream()
                .filter(container -> container.pid().isPresent())
                .map(container -> process(pod, container, rss)))
        .toList();
  }

  private static SetStatus.PodProcess process(
      PodInfo pod, PodInfo.Container container, ToLongFunction<Long> rss) {
    long pid = container.pid().orElseThrow();
    long memory = rss.applyAsLong(pid);
    return new SetStatus.PodProcess(
        pod.name(),
        container.name(),
        pid,
        memory < 0 ? OptionalLong.empty() : OptionalLong.of(memory),
        container.restarts());
  }

  /**
   * The members that are not ready, are syncing or lag behind, in the order of the config.
   *
   * @param members the members of the config, as they were observed
   * @param policy its limit for the lag of a new member that gets its vote; a smaller lag is not an
   *     issue
   */
  private static List<Issue> issues(
      Snapshot snapshot,
      Mongod.InSet seen,
      List<SetStatus.MemberStatus> members,
      List<PodInfo> pods,
      Policy policy) {
    List<Issue> issues = new ArrayList<>();
    for (SetStatus.MemberStatus member : members) {
      String name = member.pod().orElse(member.host());
      pods.stream()
          .filter(pod -> pod.name().equals(name) && !pod.isReady())
          .map(pod -> new Issue(name, Issue.NOT_READY + pod.readiness() + " " + pod.status()))
          .forEach(issues::add);
      MemberState state = MemberState.of(member.state());
      if (state == MemberState.STARTUP2) {
        issues.add(new Issue(name, "is syncing: its state is STARTUP2"));
      } else if (!state.readable() && state != MemberState.ARBITER) {
        issues.add(new Issue(name, "is " + state));
      }
      long mayLag = policy.promotionLag().toSeconds() + delay(snapshot, seen, member.id());
      if (member.lagSeconds().orElse(0) > mayLag) {
        issues.add(
            new Issue(
                name, "is %d s behind the primary".formatted(member.lagSeconds().getAsLong())));
      }
    }
    return List.copyOf(issues);
  }

  /**
   * A slow or saturated disk is no issue: all disks may be slow, and operations must still be
   * possible.
   */
  private static Stream<Issue> conditions(Snapshot snapshot) {
    return snapshot.pods().stream()
        .flatMap(pod ->
            pod.condition().stream()
                .map(MemberCondition::kind)
                .filter(it -> it != MemberCondition.Kind.DISK_SLOW)
                .filter(it -> it != MemberCondition.Kind.DISK_SATURATED)
                .map(it -> new Issue(pod.name(), "is impaired: " + it.cause())));
  }

  /** The intended lag of a member in seconds. */
  private static long delay(Snapshot snapshot, Mongod.InSet seen, int id) {
    Member member = seen.config().member(id).orElseThrow();
    OpTime applied = applied(snapshot, member, seen.peer(id)).orElse(OpTime.NONE);
    return IntendedLag.of(
        member, snapshot.pod(member.host()), snapshot.pods(), applied, seen.term());
  }
}
