package io.setkeeper.core.loop;

import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The hold that keeps a terminating pod alive until its scaled-down members are removed from the
 * replica set.
 *
 * <p>The sidecar first waits until its mongod has ended: the mongod's preStop hook asks it, and a
 * primary has to step down. Then it may hold the pod for the sake of the other members.
 *
 * <p>With ordered pod management, Kubernetes ends the next pod only after all containers of the
 * previous one have exited. So while this sidecar runs, no further voter is stopped. Without this
 * hold, and without a preStop hook, a scale-down stops voters as fast as their mongods end. If the
 * primary's sidecar is slower just once, the majority is lost, and the config can't be changed any
 * more. With the hold, the members are removed first, and the pods end afterwards.
 *
 * <p>If the mongods have the preStop hook, nothing is left to hold for. If all pods end at once,
 * the hold can't help.
 *
 * <p>The hold costs only time, and the time is limited: the kubelet ends every container when the
 * grace period is over.
 */
public final class TerminationHold {
  private TerminationHold() {}

  /** What the pod is held for; empty if its sidecar may exit. */
  public static Optional<String> reason(Snapshot snapshot) {
    if (!hasEnded(snapshot.ownMongod())) {
      return Optional.of("until its mongod has exited");
    }
    if (!(snapshot.statefulSet() instanceof StatefulSetView.Known set)
        || set.paused() // no member is removed
        || snapshot.selfPod().filter(pod -> set.scalesDown(pod.ordinal())).isEmpty()) {
      return Optional.empty();
    }
    return newest(snapshot).flatMap(reported -> reason(snapshot, set, reported));
  }

  /**
   * Whether the mongod has ended: its address refuses connections. In a terminating pod, no
   * container is restarted.
   */
  private static boolean hasEnded(Mongod own) {
    return own instanceof Mongod.Unknown unknown && unknown.refused();
  }

  private static Optional<String> reason(
      Snapshot snapshot, StatefulSetView.Known set, Mongod.InSet reported) {
    List<String> leaving = toBeRemoved(snapshot, set, reported.config());
    if (!leaving.isEmpty()) {
      return Optional.of("until the replica set no longer has " + String.join(", ", leaving));
    }
    // Until then the previous config counts, with the votes of the members that leave. Without a
    // primary, it counts only where a member may still have it.
    boolean mayCount = reported.writable() ? !reported.committed() : isStillNamed(snapshot, set);
    return mayCount ? Optional.of("until the config without it is committed") : Optional.empty();
  }

  /** Whether any member has a config with members that leave, or does not say. */
  private static boolean isStillNamed(Snapshot snapshot, StatefulSetView.Known set) {
    boolean isOneSilent =
        snapshot.pods().stream()
            .map(pod -> snapshot.mongod(pod.name()))
            .anyMatch(it -> it instanceof Mongod.Unknown unknown && !unknown.refused());
    return isOneSilent
        || members(snapshot).anyMatch(in -> !toBeRemoved(snapshot, set, in.config()).isEmpty());
  }

  private static Stream<Mongod.InSet> members(Snapshot snapshot) {
    return snapshot.pods().stream()
        .map(pod -> snapshot.mongod(pod.name()))
        .filter(Mongod.InSet.class::isInstance)
        .map(Mongod.InSet.class::cast);
  }

  /**
   * The newest view of the set that another mongod reports, the primary's first. This pod's mongod
   * has ended.
   */
  private static Optional<Mongod.InSet> newest(Snapshot snapshot) {
    return members(snapshot)
        .max(
            Comparator.comparing(Mongod.InSet::writable, Boolean::compare)
                .thenComparing(in -> in.config().version(), ConfigVersion.OLDEST_FIRST));
  }

  private static List<String> toBeRemoved(
      Snapshot snapshot, StatefulSetView.Known set, ReplicaSetConfig config) {
    return config.members().stream()
        .filter(member ->
            MemberPods.of(snapshot, config, member)
                .map(Pod::ordinal)
                .or(() ->
                    MemberNames.presumedOrdinal(snapshot, set, member.host()).stream()
                        .boxed()
                        .findFirst())
                .filter(set::scalesDown)
                .isPresent())
        .map(member -> member.host().toString())
        .toList();
  }
}
