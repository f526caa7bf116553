package io.setkeeper.core.reconcile;

import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.Durations;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The check whether this pod's mongod may end now. The preStop hook of the mongod container waits
 * for it.
 *
 * <p>The check changes nothing. The control loop steps the primary down ({@link GracefulStepDown}),
 * and the primary's sidecar removes members that were scaled down ({@link MemberRemoval}). The
 * check reads their result. It says no for {@link #timeout} at most: Kubernetes ends the pod when
 * its grace period is over, with or without the hook, and mongod needs the rest of that time to
 * shut down.
 *
 * <p>Two members that end at the same time must not count on each other. So a member that is to
 * come back ends only after that is in the state ConfigMap ({@link TerminationGrants}).
 */
public final class PreStopCheck {
  /**
   * The assumed grace period when the kubelet ends a pod by itself. The kubelet does not report the
   * real one, which its own settings may shorten.
   */
  public static final Duration GRACE_BY_KUBELET = Duration.ofSeconds(15);

  private static final Duration FOR_MONGOD = Duration.ofSeconds(20);

  private PreStopCheck() {}

  /** The answer to the hook: whether the mongod may end. */
  public sealed interface Answer {
    /** The reason, for a person. */
    String why();
  }

  /** The mongod may end. */
  public record Open(String why) implements Answer {}

  /** The mongod may end as soon as that is in the state ConfigMap. */
  public record Granted(String why) implements Answer {}

  /** The mongod may not end yet. */
  public record Shut(String why) implements Answer {}

  /**
   * The longest wait of the hook: the grace period minus the time that mongod needs to shut down.
   * That is half of the grace period, but at most 20 s (mongod's quiesce time is 15 s).
   */
  public static Duration timeout(Duration grace) {
    return grace.minus(Durations.shorter(grace.dividedBy(2), FOR_MONGOD));
  }

  /** Answers the hook of a terminating pod. */
  public static Answer answer(Snapshot snapshot) {
    return switch (snapshot.ownMongod()) {
      case Mongod.Unknown unknown when unknown.refused() ->
          new Open("this pod's mongod does not run");
      case Mongod.Unknown unknown ->
          new Shut("this pod's mongod does not answer: " + unknown.why());
      case Mongod.Uninitiated uninitiated -> new Open("this pod's mongod is not in a replica set");
      case Mongod.Removed removed -> new Open("this pod's mongod is no longer a member");
      case Mongod.InSet own -> member(snapshot, own);
    };
  }

  private static Answer member(Snapshot snapshot, Mongod.InSet own) {
    if (own.config().members().stream()
        .allMatch(
            it -> it.id() == own.selfId() || (SiteRole.STANDBY.includes(it) && it.votes() == 0))) {
      return new Open("it is the only member, so no other member can take over");
    }
    if (allPodsEnd(snapshot)) {
      return new Open("the whole StatefulSet shuts down, so no member can take over");
    }
    if (snapshot.join().filter(Join::isPassive).isPresent()
        && own.self().filter(it -> !it.voting()).isPresent()
        && snapshot.selfPod().filter(pod -> isScaledDown(snapshot, pod)).isEmpty()) {
      return new Open("it only replicates, and has no vote");
    }
    if (changesNothing(snapshot.statefulSet())) {
      // Nobody steps a primary down or removes a member now. mongod steps down by itself as it
      // ends.
      String why =
          snapshot.statefulSet().paused() ? "the set is paused" : "there is no StatefulSet";
      return majorityStays(snapshot, own)
          ? new Open(why + ", and a majority stays")
          : new Shut("without this member the set has no healthy majority");
    }
    if (own.writable()) {
      return new Shut("this pod's mongod is still primary");
    }
    Optional<Member> primary = own.primary();
    if (primary.isEmpty() || !takesWrites(snapshot, primary.get())) {
      return new Shut("no other member is known to accept writes yet");
    }
    if (snapshot.selfPod().filter(pod -> isScaledDown(snapshot, pod)).isPresent()) {
      return new Shut("this member was scaled down, and is not removed yet");
    }
    if (!majorityStays(snapshot, own)) {
      return new Shut("without this member the set has no healthy majority");
    }
    String why = MemberNames.of(snapshot, primary.get()) + " accepts writes, and a majority stays";
    return TerminationGrants.mustBeRecorded(snapshot, own) ? new Granted(why) : new Open(why);
  }

  private static boolean changesNothing(StatefulSetView statefulSet) {
    return statefulSet.paused() || statefulSet instanceof StatefulSetView.Absent;
  }

  /**
   * Whether no member stays. A StatefulSet can be deleted without its pods, to be replaced by
   * another one that takes them over. Then a single pod that ends is no reason to let all go.
   */
  public static boolean allPodsEnd(Snapshot snapshot) {
    return switch (snapshot.statefulSet()) {
      case StatefulSetView.Unknown unknown -> false;
      case StatefulSetView.Absent absent -> snapshot.pods().stream().allMatch(Pod::terminating);
      case StatefulSetView.Known set -> set.removesAllPods();
    };
  }

  /**
   * Whether the primary itself reports that it accepts writes. If it is not a pod and was not
   * asked, it counts as if it did.
   */
  private static boolean takesWrites(Snapshot snapshot, Member primary) {
    return snapshot
        .pod(primary.host())
        .map(pod -> snapshot.mongod(pod.name()))
        .or(() -> Optional.ofNullable(snapshot.sources().get(primary.host())))
        .map(it -> it instanceof Mongod.InSet in && in.writable() && Quorum.isHealthy(primary, in))
        .orElseGet(() -> !MemberPods.isGone(snapshot, primary));
  }

  private static boolean isScaledDown(Snapshot snapshot, Pod pod) {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
        && set.scalesDown(pod.ordinal());
  }

  /**
   * Whether the members that stay can elect a primary, arbiters included.
   *
   * <p>If several pods terminate together, the lowest ordinal ends first. The members with higher
   * ordinals don't count on it before it is back, because a StatefulSet recreates no pod while one
   * with a lower ordinal terminates.
   */
  private static boolean majorityStays(Snapshot snapshot, Mongod.InSet own) {
    List<Member> voters = own.config().voters();
    long staying =
        voters.stream()
            .filter(m -> m.id() != own.selfId() && stays(snapshot, own, m))
            .filter(m -> own.peer(m.id()).filter(p -> isUseful(p, own)).isPresent())
            .count();
    return staying - TerminationGrants.unmatchedPods(snapshot, own.config())
        >= own.config().majority();
  }

  private static boolean isUseful(PeerView peer, Mongod.InSet own) {
    return Quorum.isHealthy(peer, own)
        || (Quorum.hasRecentHeartbeat(peer, own) && peer.state() == MemberState.ARBITER);
  }

  /**
   * Whether a member stays. What this pod's mongod sees is not enough: a mongod that shuts down
   * looks healthy for 15 s, and for two more after it has ended. So the member's own mongod must
   * report that it is readable. (It may not be possible to log in to an arbiter, so heartbeats have
   * to do.)
   */
  private static boolean stays(Snapshot snapshot, Mongod.InSet own, Member member) {
    Optional<Pod> pod = MemberPods.of(snapshot, own.config(), member);
    boolean saysSo =
        member.arbiterOnly()
            || (pod.isEmpty() && !(snapshot.sources().get(member.host()) instanceof Mongod.Unknown))
            || MemberPods.answer(snapshot, own.config(), member)
                .filter(in -> in.state().readable())
                .isPresent();
    return saysSo
        && !MemberPods.isGone(snapshot, member)
        && pod.filter(it -> endsFirst(snapshot, it)).isEmpty()
        && !TerminationGrants.isRecorded(snapshot, own.config(), member);
  }

  private static boolean endsFirst(Snapshot snapshot, Pod pod) {
    int own = snapshot.selfPod().map(Pod::ordinal).orElse(-1);
    return pod.terminating() && (pod.ordinal() < own || isScaledDown(snapshot, pod));
  }
}
