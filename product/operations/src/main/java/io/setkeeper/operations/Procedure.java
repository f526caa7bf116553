package io.setkeeper.operations;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.StepReason;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The part of an {@link Operation} that differs between operations. It reads the set, lets {@link
 * io.setkeeper.core.plan} decide, and carries the decision out. It never sleeps or prints. Each
 * method may throw a {@link BlockedException}.
 */
public interface Procedure extends AutoCloseable {
  /**
   * Reads the set. This takes seconds if a member does not answer. For a sharded cluster, it reads
   * and keeps all parts, and returns the one that the operation waits for.
   */
  ObservedSet read();

  /** The steps that are left. It changes nothing. */
  Plan plan(ObservedSet set);

  /** Checks what must hold before the first change, and returns what a person should know. */
  default List<StepReason> begin(ObservedSet set) {
    return List.of();
  }

  /** Makes at most one change. */
  StepResult step(ObservedSet set);

  /**
   * Goes on with a change during which the set can't be read, such as the replacement of its
   * StatefulSet. It is called before each read for a step.
   *
   * @return empty if no such change is under way
   */
  default Optional<StepResult> urgentStep() {
    return Optional.empty();
  }

  /**
   * How far the StatefulSet has come. No step lowers the number, so a lower one means that somebody
   * else takes the change back.
   */
  default int progress(ObservedSet set) {
    return 0;
  }

  /** What a person can do if the set makes no progress. */
  default List<StepReason> advice(ObservedSet set) {
    return List.of(OperationReason.RUN_AGAIN.with());
  }

  /**
   * Carries out a decision.
   *
   * @param apply makes the change of a step
   * @param summary says what was reached
   */
  default <S> StepResult carryOut(
      Next<S> next,
      ObservedSet set,
      StatefulSetPatches patches,
      Function<S, StepResult> apply,
      Supplier<List<StepReason>> summary) {
    return switch (next) {
      case Next.Do<S>(S step) -> apply.apply(step);
      case Next.Wait<S>(StepReason why) -> new StepResult.Waiting(why);
      case Next.Halt<S>(StepReason why) -> new StepResult.Blocked(why, true, advice(set));
      case Next.Refuse<S>(StepReason why) -> StepResult.Blocked.refused(why);
      case Next.Finished<S> _ -> new StepResult.Done(summary.get());
      case Next.DeletePod<S>(String pod) -> {
        patches.deletePod(set, pod);
        yield new StepResult.Applied(OperationReason.POD_DELETED.with(pod));
      }
    };
  }

  @Override
  default void close() {}
}
