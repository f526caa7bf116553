package io.setkeeper.core.loop;

import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.reconcile.VoteAssignment;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The pods whose mongods a sidecar must ask, besides its own. Its own mongod reports the health of
 * the members, so in a quiet set each mongod is asked only by the sidecar in its pod. While a
 * sidecar's own pod terminates, it asks all others: a mongod that is about to end answers
 * heartbeats as before, and refuses only {@code hello} (recorded: quiesce). It also asks all others
 * while its own member is stalled or slow.
 *
 * @param self the name of the sidecar's pod
 * @param pods all pods of the set
 * @param connectionBroke whether the connection to the primary's mongod, in this pod, has broken
 */
public record ProbeTargets(
    String self, StatefulSetView statefulSet, List<Pod> pods, Predicate<Pod> connectionBroke) {

  /** The other pods to ask, given what this sidecar's mongod answered. */
  public List<Pod> others(Mongod own) {
    if (StallRecovery.fault(selfPod()).isPresent()) {
      return others(pod -> true);
    }
    return switch (own) {
      case Mongod.Uninitiated uninitiated -> mayInitiate() ? others(pod -> true) : List.of();
      case Mongod.InSet in when ends() -> others(pod -> true);
      case Mongod.InSet in when in.writable() -> others(pod -> mustBeAsked(in, pod));
      case Mongod.InSet in -> othersForSecondary(in);
      // The sidecar of a scaled-down pod outlives its mongod until the member is removed.
      case Mongod.Unknown unknown -> ends() && isScaledDown() ? others(pod -> true) : List.of();
      // Perhaps no pod is a member any more, and only a person can help.
      case Mongod.Removed removed -> others(pod -> true);
    };
  }

  /**
   * As above. The sidecar that manages the primary of a migration's source asks all pods. While a
   * vote is due, the primary's sidecar also asks those without one.
   */
  public List<Pod> others(Mongod own, Snapshot withSources) {
    if (SourcePrimary.managedBy(withSources).isPresent()) {
      return others(pod -> true);
    }
    List<Pod> asked = others(own);
    return own instanceof Mongod.InSet in
            && in.writable()
            && VoteAssignment.isVoteDue(withSources, in)
        ? others(pod ->
            asked.contains(pod) || in.config().member(pod.host()).filter(Member::voting).isEmpty())
        : asked;
  }

  /** The primary's pod, as a secondary sees it. */
  public Optional<Pod> primary(Mongod own) {
    return own instanceof Mongod.InSet in && !in.writable()
        ? in.primary().map(Member::host).flatMap(this::pod)
        : Optional.empty();
  }

  /**
   * Whether the primary's sidecar must ask this pod's mongod itself. It must if the pod is not a
   * member yet. It also must if the member does not answer the primary or has no config, because
   * its volume may be empty or have another config. A member that only looks empty reports its data
   * when it is asked directly.
   */
  private static boolean mustBeAsked(Mongod.InSet primary, Pod pod) {
    return primary
        .config()
        .member(pod.host())
        .flatMap(member -> primary.peer(member.id()))
        .filter(peer -> peer.healthy() && hasConfig(peer.state()) && !peer.isEmpty())
        .isEmpty();
  }

  /**
   * The pods that a secondary's sidecar asks: none while there is a primary. It asks all of them
   * when its own mongod sees no primary, or when the connection to the primary has broken, which
   * shows seconds before a heartbeat fails.
   */
  private List<Pod> othersForSecondary(Mongod.InSet own) {
    Optional<Pod> primary = primary(own);
    if (own.primary().isEmpty() || primary.filter(connectionBroke).isPresent()) {
      return others(pod -> true);
    }
    return List.of();
  }

  private static boolean hasConfig(MemberState state) {
    return switch (state) {
      case PRIMARY, SECONDARY, ARBITER, STARTUP2, RECOVERING, ROLLBACK -> true;
      case STARTUP, REMOVED, DOWN, UNKNOWN -> false;
    };
  }

  private boolean mayInitiate() {
    return statefulSet instanceof StatefulSetView.Known set
        && selfPod().filter(pod -> pod.ordinal() == set.firstOrdinal()).isPresent();
  }

  private boolean isScaledDown() {
    return statefulSet instanceof StatefulSetView.Known set
        && selfPod().filter(pod -> set.scalesDown(pod.ordinal())).isPresent();
  }

  private boolean ends() {
    return selfPod().filter(Pod::terminating).isPresent();
  }

  private Optional<Pod> selfPod() {
    for (Pod pod : pods) {
      if (pod.name().equals(self)) {
        return Optional.of(pod);
      }
    }
    return Optional.empty();
  }

  private Optional<Pod> pod(HostPort host) {
    for (Pod pod : pods) {
      if (pod.host().equals(host)) {
        return Optional.of(pod);
      }
    }
    return Optional.empty();
  }

  private List<Pod> others(Predicate<Pod> which) {
    List<Pod> others = new ArrayList<>();
    for (Pod pod : pods) {
      if (!pod.name().equals(self) && which.test(pod)) {
        others.add(pod);
      }
    }
    return List.copyOf(others);
  }
}
