package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.simulator.keeper.PlanMutation;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.List;

/**
 * A change of a running set, as a {@link Command} makes it.
 *
 * @param <S> the type of the plan's steps
 */
public interface Task<S> {
  /** Its row in the table of conflicts. */
  OperationKind kind();

  /** Begins a call, which knows nothing of the one before. */
  default void call() {}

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

  /** The first request of a step, made from what was just read. */
  Write write(S step);

  /** Whether a member is without its vote because of such a task. */
  default boolean holdsVote() {
    return false;
  }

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
