package io.setkeeper.core.plan;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What a plan does next.
 *
 * @param <S> the type of its steps
 */
public sealed interface Next<S> {
  /** Carry out this step. */
  record Do<S>(S step) implements Next<S> {}

  /** Wait for the set. */
  record Wait<S>(StepReason why) implements Next<S> {}

  /**
   * Stop: the replacement of pods does not continue by itself. The set works without the new pod.
   */
  record Halt<S>(StepReason why) implements Next<S> {}

  /** Stop: what was asked for can't be done with this set. */
  record Refuse<S>(StepReason why) implements Next<S> {}

  /** Delete the {@link StuckPod}, so that Kubernetes creates it from the present template. */
  record DeletePod<S>(String name) implements Next<S> {}

  /** Nothing is left to do. */
  record Finished<S>() implements Next<S> {}

  /** The same decision as a part of a larger plan, with that plan's steps and reasons. */
  default <T> Next<T> map(Function<S, T> steps, UnaryOperator<StepReason> reasons) {
    return switch (this) {
      case Do<S>(S step) -> new Do<>(steps.apply(step));
      case Wait<S>(StepReason why) -> new Wait<>(reasons.apply(why));
      case Halt<S>(StepReason why) -> new Halt<>(reasons.apply(why));
      case Refuse<S>(StepReason why) -> new Refuse<>(reasons.apply(why));
      case DeletePod<S>(String name) -> new DeletePod<>(name);
      case Finished<S> _ -> new Finished<>();
    };
  }

  /**
   * Decides what to do next. A step is begun only on a healthy set whose pods all stay, so two
   * steps never overlap, and no step makes a second member unavailable.
   *
   * @param left the steps that are left
   */
  static <S> Next<S> of(SetState set, List<S> left) {
    if (set.rollOut().isPresent()) {
      SetState.RollOut rollOut = set.rollOut().get();
      return rollOut
          .halted()
          .<Next<S>>map(cause -> new Halt<>(RollOutReason.POD_FAILS.with(cause)))
          .orElseGet(() ->
              new Wait<>(RollOutReason.PODS_REPLACED.with(rollOut.replaced(), rollOut.pods())));
    }
    Optional<String> obstacle = set.obstacle();
    if (obstacle.isPresent()) {
      return new Wait<>(RollOutReason.SET_NOT_HEALTHY.with(obstacle.get()));
    }
    return left.isEmpty() ? new Finished<>() : new Do<>(left.getFirst());
  }

  /**
   * Decides about the pod at which a replacement of pods has stopped. A deleted pod reports its
   * failure until it is gone, so the plan waits for that, and does not halt.
   *
   * @param isDue whether the plan replaces such a pod
   * @return empty if there is nothing to do about it
   */
  static <S> Optional<Next<S>> replacing(SetState set, Predicate<StuckPod> isDue) {
    return set.stuck()
        .filter(pod -> set.rollOut().isPresent())
        .filter(pod -> pod.terminating() ? set.isHalted() : isDue.test(pod))
        .map(pod ->
            pod.terminating()
                ? new Wait<S>(RollOutReason.POD_ENDING.with(pod.name()))
                : new DeletePod<S>(pod.name()));
  }

  /**
   * Gives the pod at which a replacement of pods has halted another try; empty if there is none.
   */
  static <S> Optional<Next<S>> retrying(SetState set) {
    return set.stuck()
        .filter(pod -> set.isHalted() && !pod.terminating())
        .map(pod -> new DeletePod<S>(pod.name()));
  }
}
