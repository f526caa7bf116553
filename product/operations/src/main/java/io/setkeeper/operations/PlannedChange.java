package io.setkeeper.operations;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.Next;
import io.setkeeper.remote.Refusal;
import java.util.List;
import java.util.Optional;

/**
 * A change that follows a plan of {@link io.setkeeper.core.plan}. Each step begins on a healthy set
 * whose pods all stay.
 *
 * @param <S> the type of the plan's steps
 */
public interface PlannedChange<S> extends Change {
  /** The steps that are left. Pure. */
  List<S> left(ObservedSet set);

  /** Begins a step, and says what it does. */
  String begin(S step, ObservedSet set) throws InterruptedException;

  @Override
  default Optional<String> proceed(ObservedSet set) throws InterruptedException {
    boolean isMoving = set.forPlan().rollOut().isPresent() || !set.status().healthy();
    return switch (Next.of(set.forPlan(), isMoving ? List.<S>of() : left(set))) {
      case Next.Finished<S> _ -> Optional.empty();
      case Next.Refuse<S> _, Next.DeletePod<S> _ -> throw new IllegalStateException();
      case Next.Halt<S>(StepReason why) ->
          throw Refusal.notHealthy("The change has stopped: " + why, remedy(set));
      case Next.Wait<S>(StepReason why) -> Optional.of("  " + why);
      case Next.Do<S>(S step) -> Optional.of(begin(step, set));
    };
  }
}
