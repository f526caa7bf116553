package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.simulator.keeper.PlanMutation;
import io.setkeeper.simulator.time.SeededRandom;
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

  /** The decision of a mutated operation. */
  default Next<S> next(PlanMutation mutation, SetState set) {
    return next(
        mutation.sees().apply(set), left(set).stream().filter(mutation.skips().negate()).toList());
  }

  /** The task that the user calls now. It is another one after a change of mind. */
  default Task<?> called() {
    return this;
  }

  /** Begins a step. */
  void begin(S step);

  /** Whether a step is still begun after the faults have ended, because the set needs it. */
  default boolean isCleanUp(S step) {
    return false;
  }

  /** Does what the user does beside the command, such as a change of mind or of a manifest. */
  default void actAsUser() {}

  /** Draws whether the command is killed now, to be called again later. */
  default boolean isKilled(SeededRandom chance) {
    return chance.happens(0.05);
  }

  /** Undoes what a user would not leave behind who gives up in the middle. */
  default void giveUp() {}
}
