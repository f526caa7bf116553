package io.setkeeper.core.plan;

import java.util.List;
import java.util.Optional;

/**
 * What a plan does next.
 *
 * @param <S> the type of its steps
 */
public sealed interface Next<S> {
  /** Carry out this step. */
  record Do<S>(S step) implements Next<S> {}

  /** Wait for the set. */
  record Wait<S>(String why) implements Next<S> {}

  /** Stop: the replacement of pods does not go on by itself. The set works without the new pod. */
  record Halt<S>(String why) implements Next<S> {}

  /** Nothing is left to do. */
  record Finished<S>() implements Next<S> {}

  /**
   * Decides what to do next. A step is begun only on a healthy set whose pods all stay, so two
   * steps never overlap, and no step takes a second member away.
   *
   * @param left the steps that are left
   */
  static <S> Next<S> of(SetState set, List<S> left) {
    if (set.rollOut().isPresent()) {
      SetState.RollOut rollOut = set.rollOut().get();
      return rollOut
          .halted()
          .<Next<S>>map(Halt::new)
          .orElseGet(
              () ->
                  new Wait<>(
                      "%d of %d pods are replaced".formatted(rollOut.replaced(), rollOut.pods())));
    }
    Optional<String> obstacle = set.obstacle();
    if (obstacle.isPresent()) {
      return new Wait<>(obstacle.get());
    }
    return left.isEmpty() ? new Finished<>() : new Do<>(left.getFirst());
  }
}
