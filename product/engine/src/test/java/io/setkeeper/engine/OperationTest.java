package io.setkeeper.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.remote.CommandException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class OperationTest {
  private static final StepResult DONE = new StepResult.Done(List.of());
  private static final ObservedSet SET = FakeSet.example();

  private final Operation operation = new Operation(Scripted::new);
  private Supplier<StepResult> step = () -> DONE;
  private Supplier<ObservedSet> reader = () -> SET;
  private final Queue<StepResult> urgent = new ArrayDeque<>();
  private int progress;
  private int steps;
  private boolean isClosed;

  private final class Scripted implements SetProcedure {
    @Override
    public ObservedSet read() {
      return reader.get();
    }

    @Override
    public Optional<StepResult> urgentStep() {
      return Optional.ofNullable(urgent.poll());
    }

    @Override
    public Plan plan(ObservedSet set) {
      return new Plan(List.of(), List.of(), List.of(), List.of(), List.of());
    }

    @Override
    public StepResult step(ObservedSet set) {
      steps++;
      return step.get();
    }

    @Override
    public int progress(ObservedSet set) {
      return progress;
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  private void failsWith(RuntimeException e) {
    operation.step();
    step =
        () -> {
          throw e;
        };
  }

  @Test
  void theFirstStepOnlyChecksAndTheProcedureIsClosedInTheEnd() {
    assertThat(operation.step()).isEqualTo(new StepResult.Begun(List.of()));
    assertThat(steps).isZero();
    assertThat(operation.step()).isEqualTo(DONE);

    operation.close();

    assertThat(isClosed).isTrue();
  }

  @Test
  void aConflictIsWaitedForAndTheNextStepTriesAgain() {
    failsWith(new ApiException(409, "the object has been modified"));

    assertThat(operation.step()).isEqualTo(new StepResult.Waiting(OperationReason.CONFLICT.with()));
    step = () -> DONE;
    assertThat(operation.step()).isEqualTo(DONE);
  }

  @Test
  void anotherErrorOfTheApiServerIsThrown() {
    ApiException forbidden = new ApiException(403, "forbidden");
    failsWith(forbidden);

    assertThatThrownBy(operation::step).isSameAs(forbidden);
  }

  @Test
  void anErrorOfTheSetsClientIsAValue() {
    failsWith(CommandException.notHealthy("It is gone", "Create it"));

    assertThat(operation.step())
        .isEqualTo(
            new StepResult.Blocked(
                OperationReason.NO_ACCESS.with("It is gone", "Create it"), true, List.of()));
  }

  @Test
  void aChangeThatIsTakenBackIsNotMadeAgain() {
    progress = 2;
    operation.step();
    operation.step();

    progress = 1;

    assertThat(operation.step())
        .isEqualTo(new StepResult.Blocked(OperationReason.TAKEN_BACK.with(), true, List.of()));
    assertThat(steps).isOne();
  }

  @Test
  void aProcedureThatCantBeOpenedBlocksThePlanAndTheStep() {
    BlockedException refused = new BlockedException(OperationReason.NO_SIDECAR.with());

    try (Operation blocked =
        new Operation(() -> {
          throw refused;
        })) {
      assertThat(blocked.plan().blocked()).contains(refused.blocked());
      assertThat(blocked.step()).isEqualTo(refused.blocked());
      assertThat(blocked.advice()).isEmpty();
    }
  }

  @Test
  void anOperationDoesNotReadTheSetUntilItsUrgentStepsAreOver() {
    StepResult waiting = new StepResult.Waiting(OperationReason.CONFLICT.with());
    urgent.add(waiting);
    reader =
        () -> {
          throw new CommandException("gone", "create it");
        };

    assertThat(operation.step()).isEqualTo(waiting);
    assertThat(operation.isUrgent()).isTrue();

    assertThat(operation.step())
        .isEqualTo(StepResult.Blocked.refused(OperationReason.NO_ACCESS.with("gone", "create it")));
    assertThat(operation.isUrgent()).isFalse();
    assertThat(steps).isZero();
  }
}
