package io.setkeeper.simulator.plan;

import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.PodRun;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A request of a command that changes something. It is made at the read, and arrives later.
 *
 * @param precondition the one that the production code names in this request
 * @param isCurrent whether the object still is as the precondition names it
 * @param next makes the next request of the same step, after this one has succeeded
 */
public record Write(
    Precondition precondition,
    BooleanSupplier isCurrent,
    Runnable change,
    Optional<Supplier<Write>> next) {
  /** What the API server compares before it makes a change. */
  public enum Precondition {
    NONE,
    RESOURCE_VERSION,
    UID
  }

  static Write unconditional(Runnable change) {
    return new Write(Precondition.NONE, () -> true, change, Optional.empty());
  }

  /** A request that names what a field of its object has now. */
  static Write naming(Precondition precondition, Supplier<?> field, Runnable change) {
    Object seen = field.get();
    return new Write(precondition, () -> field.get().equals(seen), change, Optional.empty());
  }

  /** A patch of the StatefulSet (module engine, StatefulSetPatches). */
  static Write toStatefulSet(SimulatedCluster cluster, Runnable change) {
    return naming(Precondition.RESOURCE_VERSION, cluster.api()::statefulSetVersion, change)
        .and(cluster.api()::touchStatefulSet);
  }

  /** A deletion of the pod that has this ordinal now. A successor stays. */
  static Write toPod(SimulatedCluster cluster, int ordinal, Consumer<PodRun> deletion) {
    Supplier<Optional<PodRun>> pod = () -> cluster.nodes().pod(ordinal);
    return naming(
        Precondition.UID, () -> pod.get().map(PodRun::uid), () -> pod.get().ifPresent(deletion));
  }

  static Write podDeletion(SimulatedCluster cluster, int ordinal) {
    return toPod(cluster, ordinal, pod -> cluster.nodes().delete(pod.name()));
  }

  /** The same request, with one more effect. */
  Write and(Runnable effect) {
    Runnable both =
        () -> {
          change.run();
          effect.run();
        };
    return new Write(precondition, isCurrent, both, next);
  }

  Write followedBy(Supplier<Write> request) {
    return new Write(precondition, isCurrent, change, Optional.of(request));
  }
}
