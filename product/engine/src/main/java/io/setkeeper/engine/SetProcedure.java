package io.setkeeper.engine;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.StepReason;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A {@link Procedure} that observes the members of a running set, and lets {@link
 * io.setkeeper.core.plan} decide. For a sharded cluster, {@link #read} reads and keeps all parts,
 * and returns the one that the operation waits for.
 */
public interface SetProcedure extends Procedure<ObservedSet> {
  @Override
  default List<Diagnostic> problems(ObservedSet set) {
    return set.status().problems();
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
      case Next.Wait<S>(StepReason why) -> set.waiting(why);
      case Next.Halt<S>(StepReason why) -> new StepResult.Blocked(why, true, advice(set));
      case Next.Refuse<S>(StepReason why) -> StepResult.Blocked.refused(why);
      case Next.Finished<S> _ -> new StepResult.Done(summary.get());
      case Next.DeletePod<S>(String pod) -> {
        patches.deletePod(set, pod);
        yield new StepResult.Applied(OperationReason.POD_DELETED.with(pod));
      }
    };
  }
}
