package io.setkeeper.core.plan.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.storage.Recreation.Saved;
import io.setkeeper.core.plan.storage.Recreation.State;
import io.setkeeper.core.plan.storage.Recreation.Step;
import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Property;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecreationTest {
  /** The state after a step, and after everything that Kubernetes does then. */
  private static State after(Step step, State now) {
    return switch (step) {
      case SAVE -> new State(now.exists(), now.ends(), now.fits(), now.ownsPvcs(), Saved.CURRENT);
      case RELEASE_PVCS -> new State(true, now.ends(), now.fits(), false, now.saved());
      case DELETE -> new State(true, true, now.fits(), now.ownsPvcs(), now.saved());
      case AWAIT_END -> new State(false, false, false, false, now.saved());
      case CREATE ->
          new State(true, false, now.saved() == Saved.CURRENT, now.ownsPvcs(), now.saved());
      case FORGET -> new State(now.exists(), now.ends(), now.fits(), now.ownsPvcs(), Saved.NOTHING);
      case DONE, LOST -> now;
    };
  }

  private static List<Step> steps(State from) {
    List<Step> steps = new ArrayList<>();
    State now = from;
    while (!List.of(Step.DONE, Step.LOST).contains(Recreation.next(now))) {
      Step step = Recreation.next(now);
      now = after(step, now);
      assertThat(now.exists() || now.saved() != Saved.NOTHING)
          .as("after %s there is the StatefulSet, or all that is needed to create it", step)
          .isTrue();
      steps.add(step);
      assertThat(steps).hasSizeLessThan(20);
    }
    steps.add(Recreation.next(now));
    return steps;
  }

  @Test
  void theNewOneIsSavedBeforeTheOldOneIsDeleted() {
    assertThat(steps(new State(true, false, false, true, Saved.NOTHING)))
        .containsExactly(
            Step.SAVE,
            Step.RELEASE_PVCS,
            Step.DELETE,
            Step.AWAIT_END,
            Step.CREATE,
            Step.FORGET,
            Step.DONE);
  }

  private static State withSomethingSaved(Any any) {
    Saved saved = any.oneOf(List.of(Saved.CURRENT, Saved.OUTDATED));
    return new State(any.flag(), any.flag(), any.flag(), any.flag(), saved);
  }

  @Test
  void fromEveryStateWithSomethingSavedTheStatefulSetIsThereInTheEnd() {
    Property.enumerate(any -> {
      State from = any.value(RecreationTest::withSomethingSaved);

      assertThat(steps(from)).endsWith(Step.DONE);
    });
  }

  @Test
  void aStatefulSetThatSomebodyElseHasDeletedIsNotMadeUp() {
    assertThat(Recreation.next(new State(false, false, false, false, Saved.NOTHING)))
        .isEqualTo(Step.LOST);
  }

  @Test
  void noStatefulSetIsDeletedWhileItOwnsPvcs() {
    assertThat(Recreation.next(new State(true, false, false, true, Saved.CURRENT)))
        .isEqualTo(Step.RELEASE_PVCS);
  }
}
