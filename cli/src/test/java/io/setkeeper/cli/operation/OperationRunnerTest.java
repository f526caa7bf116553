package io.setkeeper.cli.operation;

import static io.setkeeper.cli.operation.WordingTest.WORDING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.engine.ManifestSync;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.ObstacleCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.operations.storage.resize.VolumeReason;
import io.setkeeper.remote.CommandException;
import io.setkeeper.restore.inplace.InPlaceReason;
import io.setkeeper.restore.state.ResumeReason;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.problem.StatusCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OperationRunnerTest {
  private static final StepResult DONE = new StepResult.Done(texts("done"));
  private static final StepResult WAITING = new StepResult.Waiting(text("db-2 syncs"));

  private final List<String> printed = new ArrayList<>();
  private Plan plan = new Plan(texts("state"), List.of(), List.of(), List.of(), texts("closing"));
  private List<Diagnostic> problems = List.of();
  private boolean isUrgent;

  /** A procedure with prepared results. */
  private record Scripted(
      Plan plan, List<Diagnostic> problems, boolean isUrgent, Iterator<StepResult> results)
      implements SetProcedure {
    @Override
    public ObservedSet read() {
      Snapshot nobody =
          new Snapshot(
              "db-0",
              new StatefulSetView.Absent(),
              List.of(),
              List.of(),
              new PersistedState.None(),
              new LeaseView.Free(),
              Map.of());
      return new ObservedSet(
          Json.object(),
          "mongo",
          nobody,
          SetStatus.unknown("rs0").withProblems(problems),
          List.of());
    }

    @Override
    public Plan plan(ObservedSet set) {
      return plan;
    }

    @Override
    public StepResult step(ObservedSet set) {
      return results.next();
    }

    @Override
    public Optional<StepResult> urgentStep() {
      return isUrgent ? Optional.of(results.next()) : Optional.empty();
    }
  }

  /** A reason whose sentence is this text. */
  private static StepReason text(String text) {
    return RollOutReason.SET_NOT_HEALTHY.with(text);
  }

  private static List<StepReason> texts(String... texts) {
    return Stream.of(texts).map(OperationRunnerTest::text).toList();
  }

  private OperationRunner runner(Duration timeout) {
    return new OperationRunner(WORDING, Duration.ofMillis(2), timeout, printed::add);
  }

  private Operation operation(StepResult... results) {
    return new Operation(() -> new Scripted(plan, problems, isUrgent, List.of(results).iterator()));
  }

  @Test
  void theManifestsFollowEachChangeOfAnOperationThatDoesNotFinish() {
    ManifestSync manifests =
        new ManifestSync() {
          @Override
          public void changed() {
            printed.add("edited");
          }
        };
    Operation operation = operation(new StepResult.Applied(text("applied")), WAITING, WAITING);

    assertThatThrownBy(() -> runner(Duration.ZERO).run(operation, () -> {}, manifests))
        .isInstanceOf(CommandException.class);

    assertThat(printed).containsExactly("state", "edited", "applied", "  db-2 syncs");
  }

  @Test
  void aWaitIsPrintedOnceAndBelowItsStep() throws InterruptedException {
    StepResult applied = new StepResult.Applied(text("applied"), texts("mind this"));

    runner(Duration.ofHours(1)).run(operation(applied, WAITING, WAITING, WAITING, DONE));

    assertThat(printed)
        .containsExactly("state", "Note: mind this", "applied", "  db-2 syncs", "done");
  }

  @Test
  void theTimeOfWorkInThePodsDoesNotCountForAWaitThatReturns() throws InterruptedException {
    Duration timeout = Duration.ofSeconds(2);
    StepResult work = new StepResult.Running(List.of(), timeout);

    runner(timeout).run(operation(WAITING, work, WAITING, DONE));

    assertThat(printed).endsWith("done");
  }

  @Test
  void afterTheTimeoutItGivesUpWithTheProblemsAndTheAdvice() {
    problems =
        List.of(
            StatusCode.POD_UNSCHEDULABLE.error(
                "pod/db-0", "the pod can't be scheduled", "Add a node"));

    assertThatThrownBy(() -> runner(Duration.ZERO).run(operation(WAITING, WAITING, DONE)))
        .isInstanceOfSatisfying(CommandException.class, e -> assertThat(e.isAboutHealth()).isTrue())
        .hasMessageContainingAll(
            "The set makes no progress. For 0 s: db-2 syncs",
            "pod/db-0: the pod can't be scheduled",
            "Add a node",
            "the same command");
  }

  @Test
  void aWaitWithARemedyOfItsOwnGetsNoOtherAdvice() {
    StepResult ending = new StepResult.Waiting(RollOutReason.POD_ENDING.with("db-2"));

    assertThatThrownBy(() -> runner(Duration.ZERO).run(operation(ending, ending, DONE)))
        .hasMessageContaining("kubectl delete pod db-2")
        .hasMessageNotContaining("The other members keep running");
  }

  @Test
  void theTimeoutBeginsAgainWhenTheSetMakesProgress() throws InterruptedException {
    runner(Duration.ZERO)
        .run(operation(WAITING, new StepResult.Waiting(text("db-1 syncs")), WAITING, DONE));

    assertThat(printed).endsWith("done");
  }

  @Test
  void urgentStepsThatAlternateWithErrorsRunIntoTheTimeout() {
    isUrgent = true;
    StepResult waiting = new StepResult.Waiting(VolumeReason.NOT_REPLACED.with("kubectl"));
    StepResult error =
        new StepResult.Waiting(VolumeReason.REPLACEMENT_FAILS.with("error", "kubectl"));
    Operation operation = operation(waiting, error, waiting, DONE);

    assertThatThrownBy(() -> runner(Duration.ZERO).run(operation))
        .hasMessageContaining("The set makes no progress");
  }

  @Test
  void aRetryInAListIsNoProgress() {
    Operation operation = operation(failures("a", "b"), failures("c", "d"), DONE);

    assertThatThrownBy(() -> runner(Duration.ZERO).run(operation))
        .hasMessageContaining("The set makes no progress");
  }

  @Test
  void aShorterListOfRetriesIsProgress() throws InterruptedException {
    runner(Duration.ZERO).run(operation(failures("a", "b"), failures("a"), DONE));

    assertThat(printed).endsWith("done");
  }

  private static StepResult failures(String... causes) {
    return new StepResult.Waiting(
        RollOutReason.SET_NOT_HEALTHY.with(
            Stream.of(causes).map(it -> VolumeReason.REPLACEMENT_FAILS.with(it, "")).toList()));
  }

  @Test
  void anUnboundedWaitHasNoTimeout() throws InterruptedException {
    StepResult syncing = new StepResult.Waiting(text("db-2 syncs"), true);

    runner(Duration.ZERO).run(operation(syncing, syncing, syncing, DONE));

    assertThat(printed).containsExactly("state", "  db-2 syncs", "done");
  }

  @Test
  void aSetThatLooksUnhealthyOnlyOnceIsNotRefused() throws InterruptedException {
    Iterator<Boolean> answers = List.of(false, true).iterator();
    Operation operation =
        new Operation(() -> {
          if (!answers.next()) {
            throw CommandException.notHealthy("no answer in time", "wait");
          }
          return new Scripted(plan, problems, false, List.of(DONE).iterator());
        });

    runner(Duration.ZERO).run(operation);

    assertThat(printed).containsExactly("state", "done");
  }

  @Test
  void aSetThatStaysUnhealthyIsRefused() {
    plan = Plan.of(new StepResult.Blocked(text("db-2 is down"), true, texts("wait")));

    assertThatThrownBy(() -> runner(Duration.ZERO).run(operation(DONE)))
        .hasMessageContaining("db-2 is down");
  }

  @Test
  void aBlockedStepEndsTheRun() {
    StepResult blocked = new StepResult.Blocked(text("refused"), false, texts("do this"));

    assertThatThrownBy(() -> runner(Duration.ZERO).run(operation(blocked, DONE)))
        .isInstanceOfSatisfying(
            CommandException.class, e -> assertThat(e.isAboutHealth()).isFalse())
        .hasMessage("refused\n  do this");
  }

  @Test
  void aPlanHasNumberedStepsWithTheirObstaclesAndNotes() throws InterruptedException {
    List<Plan.Step> steps =
        List.of(
            new Plan.Step(text("one"), texts("its obstacle"), texts("its note")),
            new Plan.Step(text("two")));
    plan = new Plan(texts("state"), steps, texts("obstacle"), texts("note"), texts("closing"));

    runner(Duration.ZERO).printPlan(operation(), () -> {});

    assertThat(printed)
        .containsExactly(
            "state",
            "1. one",
            "   First: its obstacle",
            "   Note: its note",
            "2. two",
            "First: obstacle",
            "Note: note",
            "closing");
  }

  @Test
  void alternatingErrorsOfTheKubeletAreNoProgress() {
    StepResult[] waits =
        Stream.of("deadline exceeded", "the name is reserved")
            .map(it -> ResumeReason.START_FAILS.with("restore", "CreateContainerError", it))
            .map(it -> new StepResult.Waiting(InPlaceReason.STAGING_POD.with("db-0", it)))
            .toArray(StepResult[]::new);

    assertThatThrownBy(() -> runner(Duration.ZERO).run(operation(waits[0], waits[1], DONE)))
        .hasMessageContaining("no progress")
        .hasMessageContaining("the name is reserved");
  }

  @Test
  void aPlanHasTheCodeBelowEachObstacle() throws InterruptedException {
    List<StepReason> obstacles = List.of(VolumeReason.UNKNOWN_CLASS.with("fast"));
    plan = new Plan(List.of(), List.of(), obstacles, List.of(), List.of());

    runner(Duration.ZERO).printPlan(operation(), () -> {});

    assertThat(printed)
        .startsWith("First: There is no StorageClass fast")
        .endsWith("  Code: input-invalid");
  }

  @Test
  void aTimeoutHasACode() {
    assertThatThrownBy(() -> runner(Duration.ZERO).run(operation(WAITING, WAITING, DONE)))
        .isInstanceOfSatisfying(
            CommandException.class, e -> assertThat(e.code()).contains(ObstacleCode.NO_PROGRESS));
  }
}
