package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.remote.CommandException;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** The result of one {@link Operation#step}. */
public sealed interface StepResult {
  /**
   * The checks before the first change have passed. Nothing was changed.
   *
   * @param notes what a person should know
   */
  record Begun(List<StepReason> notes) implements StepResult {}

  /**
   * One change was made. The set finishes it by itself.
   *
   * @param notes what a person should know about it
   */
  record Applied(StepReason what, List<StepReason> notes) implements StepResult {
    public Applied(StepReason what) {
      this(what, List.of());
    }
  }

  /**
   * The next change waits for the set.
   *
   * @param isUnbounded whether no timeout fits this wait, as for an initial sync
   */
  record Waiting(StepReason what, boolean isUnbounded) implements StepResult {
    public Waiting(StepReason what) {
      this(what, false);
    }
  }

  /**
   * Work is running in the pods, and the procedure applies its own deadline to it.
   *
   * @param log what has happened since the last step
   * @param requeueAfter when the next step is due
   */
  record Running(List<StepReason> log, Duration requeueAfter) implements StepResult {}

  /**
   * The operation can't continue without a person.
   *
   * @param isAboutHealth whether the cause is a set that is not healthy, and not the request
   * @param advice what else the person should know or do
   */
  record Blocked(StepReason why, boolean isAboutHealth, List<StepReason> advice)
      implements StepResult {
    /** What was asked for can't be done with this set. */
    public static Blocked refused(StepReason why) {
      return new Blocked(why, false, List.of());
    }

    /** The cause is the state of the set, and not the request. */
    public static Blocked unhealthy(StepReason why) {
      return new Blocked(why, true, List.of());
    }

    /**
     * A step can't begin, and the set stays as it is.
     *
     * @param obstacles not empty; all but the first are the advice
     * @param why makes the reason from the first obstacle
     */
    public static Blocked before(List<StepReason> obstacles, UnaryOperator<StepReason> why) {
      List<StepReason> others = obstacles.subList(1, obstacles.size());
      List<StepReason> advice =
          others.isEmpty() ? List.of(OperationReason.SET_STAYS.with()) : others;
      return new Blocked(why.apply(obstacles.getFirst()), false, advice);
    }

    /** The client of the set has its own errors, such as a StatefulSet that is gone. */
    public static Blocked by(CommandException e) {
      return new Blocked(
          OperationReason.NO_ACCESS.with(e.what(), e.remedy()), e.isAboutHealth(), List.of());
    }
  }

  /**
   * Nothing is left to do.
   *
   * @param summary the new state, and what a person should do next
   */
  record Done(List<StepReason> summary) implements StepResult {}

  /** The same result with other reasons for the step and its notes. */
  default StepResult map(UnaryOperator<StepReason> reasons) {
    return switch (this) {
      case Applied(var what, var notes) ->
          new Applied(reasons.apply(what), notes.stream().map(reasons).toList());
      case Waiting(var what, var isUnbounded) -> new Waiting(reasons.apply(what), isUnbounded);
      case Blocked(var why, var isAboutHealth, var advice) ->
          new Blocked(reasons.apply(why), isAboutHealth, advice);
      case Begun _, Running _, Done _ -> this;
    };
  }
}
