package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an operation is going to do with a set, as the set is now.
 *
 * @param state what the operation finds
 * @param steps the steps that are left
 * @param obstacles what a person must do before the first step
 * @param notes what a person should know before
 * @param closing when a step begins and what happens if it fails, or that there is nothing to do
 * @param blocked why there is no plan; empty if there is one
 */
public record Plan(
    List<StepReason> state,
    List<Step> steps,
    List<StepReason> obstacles,
    List<StepReason> notes,
    List<StepReason> closing,
    Optional<StepResult.Blocked> blocked) {

  /** A step, with the obstacles and notes that belong only to it. */
  public record Step(StepReason what, List<StepReason> obstacles, List<StepReason> notes) {
    public Step(StepReason what) {
      this(what, List.of(), List.of());
    }
  }

  public Plan(
      List<StepReason> state,
      List<Step> steps,
      List<StepReason> obstacles,
      List<StepReason> notes,
      List<StepReason> closing) {
    this(state, steps, obstacles, notes, closing, Optional.empty());
  }

  /** A plan that has only its closing lines. */
  public static Plan withoutSteps(List<StepReason> closing) {
    return new Plan(List.of(), List.of(), List.of(), List.of(), closing);
  }

  /** The same plan after some other steps. */
  public Plan after(List<StepReason> first) {
    return new Plan(
        state,
        Stream.concat(first.stream().map(Step::new), steps.stream()).toList(),
        obstacles,
        notes,
        closing,
        blocked);
  }

  /** The same plan with more notes. */
  public Plan noting(List<StepReason> more) {
    List<StepReason> all = Stream.concat(notes.stream(), more.stream()).toList();
    return new Plan(state, steps, obstacles, all, closing, blocked);
  }

  public static Plan of(StepResult.Blocked blocked) {
    return new Plan(List.of(), List.of(), List.of(), List.of(), List.of(), Optional.of(blocked));
  }
}
