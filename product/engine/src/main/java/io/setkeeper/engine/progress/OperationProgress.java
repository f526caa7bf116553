package io.setkeeper.engine.progress;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.remote.ShellWord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An operation that has begun and has not ended. The set does not show whether a command still
 * drives it.
 *
 * @param isSettled whether only a step is left that awaits a person's decision
 * @param steps in order, as far as the set shows them
 * @param waitsFor what the set is busy with; empty if it waits for the command
 * @param command the command that continues it; empty if none is needed, or if it is not known
 * @param note what a person should know before that
 */
public record OperationProgress(
    OperationKind kind,
    StepReason what,
    boolean isSettled,
    List<Step> steps,
    Optional<StepReason> waitsFor,
    Optional<StepReason> command,
    Optional<StepReason> note) {
  /** How far a step has come. */
  public enum State {
    DONE,
    CURRENT,
    LEFT
  }

  /** One step. */
  public record Step(StepReason what, State state) {}

  /**
   * An operation with these steps.
   *
   * @param done the number of steps that are done
   * @param isRunning whether the next one has begun
   */
  public static OperationProgress of(
      OperationKind kind, StepReason what, List<StepReason> steps, int done, boolean isRunning) {
    List<Step> all = new ArrayList<>();
    for (StepReason step : steps) {
      State open = isRunning && all.size() == done ? State.CURRENT : State.LEFT;
      all.add(new Step(step, all.size() < done ? State.DONE : open));
    }
    return of(kind, what, List.copyOf(all));
  }

  static OperationProgress of(OperationKind kind, StepReason what, List<Step> steps) {
    return new OperationProgress(
        kind, what, false, steps, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Whether the set is in the middle of a step. Otherwise the operation waits for a command. */
  public boolean isRunning() {
    return steps.stream().anyMatch(it -> it.state() == State.CURRENT);
  }

  /** Whether another operation has to wait for this one, apart from a cluster hold. */
  public boolean blocks(OperationKind other) {
    return other.waitsFor(kind, isRunning(), isSettled);
  }

  /** The same, when it only awaits a person's decision. */
  public OperationProgress settled() {
    return new OperationProgress(kind, what, true, steps, waitsFor, command, note);
  }

  /** The same, when the command that continues it is not known. */
  public OperationProgress withoutCommand() {
    return new OperationProgress(
        kind, what, isSettled, steps, waitsFor, Optional.empty(), Optional.empty());
  }

  /** The same, with a command for the StatefulSet. */
  public OperationProgress continuedBy(String subcommand, String... options) {
    return continuedBy(
        ProgressReason.COMMAND.with(
            subcommand,
            Stream.of(options).map(it -> " " + ShellWord.of(it)).collect(Collectors.joining())));
  }

  /** The same, with a command. */
  public OperationProgress continuedBy(StepReason next) {
    return new OperationProgress(kind, what, isSettled, steps, waitsFor, Optional.of(next), note);
  }

  /** The same, with its command for a whole sharded cluster instead of the StatefulSet. */
  public OperationProgress inCluster(String name) {
    if (command.isEmpty()) {
      return this;
    }
    Map<String, Object> facts = new HashMap<>(command.get().facts());
    facts.put("cluster", name);
    return continuedBy(new StepReason(ProgressReason.CLUSTER_COMMAND, facts));
  }

  /** The same, with a note. */
  public OperationProgress noting(ProgressReason text, Object... facts) {
    return new OperationProgress(
        kind, what, isSettled, steps, waitsFor, command, Optional.of(text.with(facts)));
  }

  /** The same, with what it waits for, unless that is known already. */
  public OperationProgress waitingFor(Optional<StepReason> reason) {
    return new OperationProgress(
        kind, what, isSettled, steps, waitsFor.or(() -> reason), command, note);
  }
}
