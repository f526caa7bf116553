package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import java.util.List;

/**
 * A change of a running set, as a {@link Command} makes it.
 *
 * @param <S> the type of the plan's steps
 */
interface Task<S> {
  /** The steps that are left. */
  List<S> left(SetState set);

  /** The decision of the operation that ships. */
  default Next<S> next(SetState set, List<S> left) {
    return Next.of(set, left);
  }

  /** Begins a step. */
  void begin(S step);

  /** Does what can't wait for a healthy set, such as the way back. */
  default void attend() {}

  /** Undoes what a user would not leave behind who gives up in the middle. */
  default void giveUp() {}
}
