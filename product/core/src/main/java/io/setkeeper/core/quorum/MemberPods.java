package io.setkeeper.core.quorum;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The mapping from the members of a config to pods, for when there is no primary to ask. */
public final class MemberPods {
  private MemberPods() {}

  /**
   * The pod of a member. It is the pod with the member's host. In a set that is named by IPs, it is
   * the pod whose own mongod reports that it is this member. If no mongod reports that, it is the
   * pod with the member's IP whose mongod does not answer.
   */
  public static Optional<Pod> of(Snapshot snapshot, ReplicaSetConfig config, Member member) {
    return snapshot
        .pod(member.host())
        .or(() ->
            snapshot.pods().stream()
                .filter(pod -> snapshot.inSet(config, pod).filter(is(member)).isPresent())
                .findFirst())
        .or(() ->
            snapshot.pods().stream()
                .filter(pod -> snapshot.mongod(pod.name()) instanceof Mongod.Unknown)
                .filter(pod -> pod.isAt(member.host()))
                .findFirst());
  }

  /** What the member's own mongod reports, if it reports that it is this member of this set. */
  public static Optional<Mongod.InSet> answer(
      Snapshot snapshot, ReplicaSetConfig config, Member member) {
    return of(snapshot, config, member)
        .flatMap(pod -> snapshot.inSet(config, pod))
        .filter(is(member));
  }

  /**
   * Whether the member's name is that of a pod of the StatefulSet, and this pod does not exist. The
   * other members still report it as healthy for some seconds.
   */
  public static boolean isGone(Snapshot snapshot, Member member) {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
        && MemberNames.ordinal(snapshot, set, member.host()).stream()
            .anyMatch(ordinal -> snapshot.pod(ordinal).isEmpty());
  }

  private static Predicate<Mongod.InSet> is(Member member) {
    return in -> in.selfId() == member.id();
  }

  /**
   * The pods of these members whose mongods may be working: they answer as members, or they run and
   * can't be asked. A member that is cut off can't tell them from lost ones, so it must not suggest
   * a forced recovery.
   */
  public static List<String> possiblyWorking(
      Snapshot snapshot, ReplicaSetConfig config, List<Member> members) {
    return members.stream()
        .flatMap(member -> of(snapshot, config, member).stream())
        .filter(pod ->
            snapshot.mongod(pod.name()) instanceof Mongod.InSet || runsWithoutAnswer(snapshot, pod))
        .map(Pod::name)
        .toList();
  }

  /** Whether Kubernetes reports a pod's mongod as running, while its state is unknown. */
  public static boolean runsWithoutAnswer(Snapshot snapshot, Pod pod) {
    return pod.running() && snapshot.mongod(pod.name()) instanceof Mongod.Unknown;
  }
}
