package io.setkeeper.engine;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.StepReason;
import java.util.List;
import java.util.Optional;

/**
 * The part of an {@link Operation} that differs between operations. It observes, decides, and
 * carries the decision out. It never sleeps or prints. Each method may throw a {@link
 * BlockedException}.
 *
 * @param <S> the state that it observes
 */
public interface Procedure<S> extends AutoCloseable {
  /** Reads the state. This takes seconds if a member does not answer. */
  S read();

  /** The steps that are left. It changes nothing. */
  Plan plan(S state);

  /** Checks what must hold before the first change, and returns what a person should know. */
  default List<StepReason> begin(S state) {
    return List.of();
  }

  /**
   * What the steps that are left cost the set: see {@link SideEffects}. The plan has these notes,
   * and they precede the first change.
   */
  default List<StepReason> sideEffects(S state) {
    return List.of();
  }

  /** Makes at most one change. */
  StepResult step(S state);

  /**
   * Resumes a change during which the set can't be read, such as the replacement of its
   * StatefulSet. It is called before each read for a step.
   *
   * @return empty if no such change is in progress
   */
  default Optional<StepResult> urgentStep() {
    return Optional.empty();
  }

  /**
   * How far the StatefulSet has come. No step lowers the number, so a lower one means that somebody
   * else takes the change back.
   */
  default int progress(S state) {
    return 0;
  }

  /** What a person can do if the set makes no progress. */
  default List<StepReason> advice(S state) {
    return List.of(OperationReason.RUN_AGAIN.with());
  }

  /** The problems to report while the operation waits. */
  default List<Diagnostic> problems(S state) {
    return List.of();
  }

  /** See {@link Operation#abort}. */
  default boolean abort() {
    return true;
  }

  /** See {@link Operation#leftovers}. */
  default List<StepReason> leftovers() {
    return List.of();
  }

  @Override
  default void close() {}
}
