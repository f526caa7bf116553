package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NextTest {
  private static final Optional<SetState.RollOut> MOVING =
      Optional.of(new SetState.RollOut(1, 3, Optional.empty()));
  private static final Optional<SetState.RollOut> HALTED =
      Optional.of(new SetState.RollOut(1, 3, Optional.of("there is no such image")));
  private static final StuckPod FAILING =
      new StuckPod("db-2", StuckPod.Template.GIVEN_UP, false, true);
  private static final StuckPod DELETED =
      new StuckPod("db-2", StuckPod.Template.GIVEN_UP, true, true);

  @Test
  void aStepBeginsOnlyOnAHealthySetWhosePodsStay() {
    List<String> left = List.of("first", "second");
    SetState healthy = new SetState(Optional.empty(), Optional.empty(), Optional.empty());
    SetState syncing =
        new SetState(Optional.empty(), Optional.empty(), Optional.of("mongo-2 syncs"));
    SetState moving = new SetState(MOVING, Optional.empty(), Optional.empty());

    assertThat(Next.of(healthy, left)).isEqualTo(new Next.Do<>("first"));
    assertThat(Next.of(syncing, left))
        .isEqualTo(new Next.Wait<>(RollOutReason.SET_NOT_HEALTHY.with("mongo-2 syncs")));
    assertThat(Next.of(moving, left))
        .isEqualTo(new Next.Wait<>(RollOutReason.PODS_REPLACED.with(1, 3)));
    assertThat(Next.of(healthy, List.of())).isEqualTo(new Next.Finished<>());
  }

  @Test
  void aPodThatCantGetReadyHaltsThePlan() {
    assertThat(Next.of(with(HALTED, FAILING), List.of()))
        .isEqualTo(new Next.Halt<>(RollOutReason.POD_FAILS.with("there is no such image")));
  }

  @Test
  void aStuckPodIsDeletedOnlyIfThePlanReplacesSuchAPod() {
    assertThat(Next.replacing(with(HALTED, FAILING), _ -> true))
        .contains(new Next.DeletePod<>("db-2"));
    assertThat(Next.replacing(with(HALTED, FAILING), _ -> false)).isEmpty();
  }

  @Test
  void noPodIsDeletedOutsideAReplacement() {
    assertThat(Next.replacing(with(Optional.empty(), FAILING), _ -> true)).isEmpty();
  }

  @Test
  void aDeletedPodThatStillReportsItsFailureIsWaitedFor() {
    assertThat(Next.replacing(with(HALTED, DELETED), _ -> false))
        .contains(new Next.Wait<>(RollOutReason.POD_ENDING.with("db-2")));
  }

  @Test
  void aPodThatEndsInItsTurnIsNotDeletedAgain() {
    assertThat(Next.replacing(with(MOVING, DELETED), _ -> true)).isEmpty();
  }

  private static SetState with(Optional<SetState.RollOut> rollOut, StuckPod pod) {
    return new SetState(rollOut, Optional.empty(), Optional.empty(), Optional.of(pod));
  }
}
