package io.setkeeper.cli.operation;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ManifestSync;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.ObstacleCode;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.remote.CommandException;
import io.setkeeper.status.problem.LastingProblems;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.system.Poll;
import io.setkeeper.system.ShutdownSignal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The terminal's front end of an {@link Operation}: it prints the plan, or calls the steps and
 * prints their results. While it waits, it names what keeps a pod from starting.
 *
 * @param timeout how long to wait for a set that makes no progress
 * @param out receives a line for each event
 */
public record OperationRunner(
    Wording wording, Duration pollInterval, Duration timeout, Consumer<String> out) {

  private static final Duration ABORT_TIMEOUT = Duration.ofMinutes(2);

  /**
   * For how many poll intervals a set must look unhealthy before an operation refuses to begin. On
   * a busy machine, a request to a healthy member can time out.
   */
  private static final int UNHEALTHY_INTERVALS = 10;

  /** What precedes the first step of an operation, if it has steps left. */
  public interface Prelude {
    void run() throws InterruptedException;
  }

  /** Prints the plan, and changes nothing. */
  public void printPlan(Operation operation, Prelude prelude) throws InterruptedException {
    Plan plan = introduce(operation, prelude);
    for (int i = 0; i < plan.steps().size(); i++) {
      Plan.Step step = plan.steps().get(i);
      print((i + 1) + ". ", List.of(step.what()));
      step.obstacles().forEach(it -> printObstacle("   ", it));
      print("   Note: ", step.notes());
    }
    plan.obstacles().forEach(it -> printObstacle("", it));
    print("Note: ", plan.notes());
    print("", plan.closing());
  }

  private void printObstacle(String indent, StepReason obstacle) {
    print(indent + "First: ", List.of(obstacle));
    wording.remedy(obstacle).ifPresent(it -> out.accept(indent + "  " + it));
    Wording.code(obstacle).ifPresent(it -> out.accept(indent + "  " + it.line()));
  }

  private Plan introduce(Operation operation, Prelude prelude) throws InterruptedException {
    Plan plan =
        confirmed(
            operation::plan,
            it -> it.blocked().filter(StepResult.Blocked::isAboutHealth).isPresent());
    if (plan.blocked().isPresent()) {
      throw wording.refusal(plan.blocked().get());
    }
    print("", plan.state());
    if (!plan.steps().isEmpty()) {
      prelude.run();
    }
    return plan;
  }

  private <T> T confirmed(Supplier<T> check, Predicate<T> isUnhealthy) throws InterruptedException {
    T result = check.get();
    Instant last = Instant.now();
    Instant deadline = last.plus(pollInterval.multipliedBy(UNHEALTHY_INTERVALS));
    for (; isUnhealthy.test(result) && last.isBefore(deadline); last = Instant.now()) {
      Thread.sleep(pollInterval);
      result = check.get();
    }
    return result;
  }

  /**
   * Runs the operation to its end.
   *
   * @throws CommandException if it is blocked, or if the set makes no progress
   */
  public void run(Operation operation) throws InterruptedException {
    run(operation, () -> {}, ManifestSync.NONE);
  }

  /** Does the same, after a prelude if steps are left. */
  public void run(Operation operation, Prelude prelude, ManifestSync manifests)
      throws InterruptedException {
    introduce(operation, prelude);
    runSteps(operation, manifests, _ -> {});
  }

  /**
   * Starts or resumes a restore of any mode, or prints its plan. Ctrl-C aborts it, and so does a
   * failure of the restore itself. It continues in the cluster after a hang-up, a timeout, or a
   * failure to reach the API server.
   */
  public void restore(Operation operation, boolean isDryRun) throws InterruptedException {
    if (isDryRun) {
      printPlan(operation, () -> {});
      return;
    }
    try (ShutdownSignal.Action _ = ShutdownSignal.unlessHangUp("abort", () -> abort(operation))) {
      runSteps(
          operation,
          ManifestSync.NONE,
          blocked -> {
            if (!blocked.isAboutHealth()
                && blocked.why().code() != OperationReason.NO_ACCESS
                && !ShutdownSignal.received()) {
              abort(operation);
            }
          });
    }
  }

  /** Aborts an operation, waits until its pods have terminated, and says what is left. */
  public void abort(Operation operation) {
    try {
      var _ = Poll.of(pollInterval, ABORT_TIMEOUT).until(operation::abort);
    } catch (ApiException | CommandException e) {
      out.accept("The cleanup failed: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    print("", operation.leftovers());
  }

  private void runSteps(
      Operation operation, ManifestSync manifests, Consumer<StepResult.Blocked> onBlocked)
      throws InterruptedException {
    String printed = "";
    Optional<StepReason> lastWait = Optional.empty();
    Instant since = Instant.now();
    LastingProblems problems = new LastingProblems();
    while (true) {
      StepResult result =
          confirmed(
              operation::step,
              it ->
                  !operation.hasBegun()
                      && !operation.isUrgent()
                      && it instanceof StepResult.Blocked blocked
                      && blocked.isAboutHealth());
      String line;
      switch (result) {
        case StepResult.Blocked blocked -> {
          onBlocked.accept(blocked);
          throw wording.refusal(blocked);
        }
        case StepResult.Done(var summary) -> {
          finish(summary, manifests);
          return;
        }
        case StepResult.Begun(var notes) -> {
          print("Note: ", notes);
          continue;
        }
        case StepResult.Running(var log, var requeueAfter) -> {
          print("", log);
          Thread.sleep(requeueAfter);
          since = Instant.now(); // after an eviction, an earlier wait begins again
          continue;
        }
        case StepResult.Applied(var what, var notes) -> {
          print("Note: ", notes);
          line = wording.of(what);
          manifests.changed();
        }
        case StepResult.Waiting waiting -> line = "  " + wording.of(waiting.what());
      }
      boolean isNew = !line.equals(printed);
      if (isNew) {
        printed = line;
        out.accept(line);
      }
      boolean isSameWait =
          result instanceof StepResult.Waiting waiting
              && lastWait.filter(waiting.what()::isSameWait).isPresent();
      lastWait =
          result instanceof StepResult.Waiting waiting
              ? Optional.of(waiting.what())
              : Optional.empty();
      if (isNew && !isSameWait) {
        since = Instant.now();
      } else if (Instant.now().isAfter(since.plus(timeout))
          && !(result instanceof StepResult.Waiting waiting && waiting.isUnbounded())) {
        throw standstill(operation, lastWait, line);
      }
      problems.report(operation.problems(), Instant.now()).forEach(it -> out.accept("  " + it));
      Thread.sleep(operation.isUrgent() ? pollInterval.dividedBy(10) : pollInterval);
    }
  }

  private void finish(List<StepReason> summary, ManifestSync manifests) {
    List<String> lines;
    try {
      lines = manifests.finish();
    } catch (CommandException e) {
      print("", summary);
      throw e;
    }
    print("", summary.stream().flatMap(it -> manifests.remaining(it).stream()).toList());
    lines.forEach(out);
  }

  /** A wait may have a remedy of its own. Otherwise the operation's advice is the remedy. */
  private CommandException standstill(Operation operation, Optional<StepReason> wait, String line) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "The set makes no progress. For %d s: %s".formatted(timeout.toSeconds(), line.strip()));
    lines.addAll(Problems.lines(operation.problems()));
    String remedy =
        wait.flatMap(wording::remedy)
            .orElseGet(
                () -> String.join("\n  ", operation.advice().stream().map(wording::of).toList()));
    ObstacleCode code = wait.flatMap(Wording::code).orElse(ObstacleCode.NO_PROGRESS);
    return new CommandException(code.error(String.join("\n  ", lines), remedy), true);
  }

  private void print(String prefix, List<StepReason> reasons) {
    reasons.forEach(reason -> out.accept(prefix + wording.of(reason)));
  }
}
