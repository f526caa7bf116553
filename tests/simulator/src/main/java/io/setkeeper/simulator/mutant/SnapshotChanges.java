package io.setkeeper.simulator.mutant;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Copies of snapshots and decisions with one change. */
final class SnapshotChanges {
  private SnapshotChanges() {}

  static Snapshot statefulSet(Snapshot s, UnaryOperator<StatefulSetView.Known> change) {
    return s.statefulSet() instanceof StatefulSetView.Known known
        ? s.withStatefulSet(change.apply(known))
        : s;
  }

  static Snapshot pods(Snapshot s, UnaryOperator<Pod> change) {
    return s.withPods(s.pods().stream().map(change).toList());
  }

  static Snapshot mongods(Snapshot s, UnaryOperator<Mongod> change) {
    Map<String, Mongod> changed = new HashMap<>(s.mongods());
    changed.replaceAll((pod, mongod) -> change.apply(mongod));
    return s.withMongods(changed);
  }

  /** Returns the snapshot as if no other pod had a condition. */
  static Snapshot withoutStalls(Snapshot s) {
    return mongods(
        pods(s, pod -> pod.name().equals(s.self()) ? pod : pod.withCondition(Optional.empty())),
        m ->
            m instanceof Mongod.InSet in
                ? new Mongod.InSet(
                    in.selfId(),
                    in.state(),
                    in.writable(),
                    in.term(),
                    in.config(),
                    in.committed(),
                    in.peers().stream()
                        .map(p ->
                            new PeerView(
                                p.id(),
                                p.state(),
                                p.healthy(),
                                p.applied(),
                                p.silence(),
                                p.unheard()))
                        .toList(),
                    in.heartbeatInterval(),
                    in.defaultWriteConcern(),
                    in.compatibility())
                : m);
  }

  /** Returns the sidecar's own mongod if it is the writable primary. */
  static Optional<Mongod.InSet> primary(Snapshot snapshot) {
    return snapshot.ownMongod() instanceof Mongod.InSet in && in.writable()
        ? Optional.of(in)
        : Optional.empty();
  }

  static Decision reconfig(Decision instead, ReplicaSetConfig from, ReplicaSetConfig to) {
    return new Decision.Act(new Action.Reconfig(from, to), instead.reason());
  }

  /** Returns the decision with a changed target config, if it is a reconfig. */
  static Decision to(
      Decision decision, BiFunction<ReplicaSetConfig, ReplicaSetConfig, ReplicaSetConfig> change) {
    return decision instanceof Decision.Act(Action.Reconfig(var from, var to), Reason reason)
        ? new Decision.Act(new Action.Reconfig(from, change.apply(from, to)), reason)
        : decision;
  }

  /** Drops the action of a decision, if this rule made it. */
  static Decision suppress(Decision decision, String rule) {
    return decision instanceof Decision.Act && decision.reason().rule().equals(rule)
        ? new Decision.Converged(decision.reason())
        : decision;
  }
}
