package io.setkeeper.keeper;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Test data: three pods, mongo-0 to mongo-2, with a member each. */
public final class Sets {
  /** The grace period of {@link #ending}. */
  public static final Duration GRACE = Duration.ofSeconds(60);

  private Sets() {}

  public static StatefulSetView.Known statefulSet() {
    return new StatefulSetView.Known("default", "mongo", 3, 0, false, false, AnnotationSpec.NONE);
  }

  public static HostPort host(int ordinal) {
    return new HostPort("mongo-" + ordinal + ".mongo.shop.svc.cluster.local", 27017);
  }

  public static Pod pod(int ordinal) {
    return pod(ordinal, Optional.empty());
  }

  /** A pod that is terminating. */
  public static Pod ending(int ordinal) {
    return pod(ordinal, Optional.of(GRACE));
  }

  private static Pod pod(int ordinal, Optional<Duration> grace) {
    return new Pod(
        "mongo-" + ordinal,
        ordinal,
        "uid-" + ordinal,
        host(ordinal),
        Optional.of("10.1.0." + ordinal),
        true,
        grace,
        Optional.empty());
  }

  public static List<Pod> pods() {
    return List.of(pod(0), pod(1), pod(2));
  }

  /** A pod on each of these nodes. */
  public static List<Pod> podsOn(String... nodes) {
    return IntStream.range(0, nodes.length)
        .mapToObj(i -> pod(i).withPlacement(Placement.on(nodes[i])))
        .toList();
  }

  /** A mongod of the set, with the states in which it sees the three members. */
  public static Mongod.InSet inSet(int self, MemberState... states) {
    List<Member> members =
        IntStream.range(0, states.length).mapToObj(i -> Member.voter(i, host(i))).toList();
    List<PeerView> peers =
        IntStream.range(0, states.length)
            .mapToObj(i -> PeerView.of(i, states[i], states[i] != MemberState.DOWN, OpTime.NONE))
            .toList();
    return new Mongod.InSet(
        self,
        states[self],
        states[self] == MemberState.PRIMARY,
        1,
        new ReplicaSetConfig("rs0", new ConfigVersion(1, 5), members, Optional.of("id")),
        true,
        peers,
        Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
        false);
  }

  /** The snapshot of the sidecar of mongo-0. */
  public static Snapshot snapshot(List<Pod> pods, Mongod own) {
    return snapshot(statefulSet(), pods, Map.of("mongo-0", own));
  }

  public static Snapshot snapshot(
      StatefulSetView set, List<Pod> pods, Map<String, Mongod> mongods) {
    return new Snapshot(
        "mongo-0", set, pods, List.of(), new PersistedState.None(), new LeaseView.Free(), mongods);
  }

  /** The same snapshot after a scale-down that removes mongo-0. */
  public static Snapshot scaledDown(List<Pod> pods, Map<String, Mongod> mongods) {
    return snapshot(
        new StatefulSetView.Known("default", "mongo", 2, 1, false, false, AnnotationSpec.NONE),
        pods,
        mongods);
  }

  public static Reconciliation rests(Snapshot snapshot) {
    return new Reconciliation(
        snapshot,
        new Decision.Converged(Reason.of("rule", "Nothing to do", "all is well")),
        Optional.empty(),
        SidecarMemory.NONE);
  }

  public static Reconciliation stepsDown(Snapshot snapshot) {
    return new Reconciliation(
        snapshot,
        new Decision.Act(new Action.StepDown(), Reason.of("leaving", "Stepping down", "it ends")),
        Optional.of(new Outcome.Done()),
        SidecarMemory.NONE);
  }
}
