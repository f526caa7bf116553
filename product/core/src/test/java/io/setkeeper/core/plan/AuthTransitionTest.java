package io.setkeeper.core.plan;

import static io.setkeeper.core.plan.AuthMode.OFF;
import static io.setkeeper.core.plan.AuthMode.REQUIRED;
import static io.setkeeper.core.plan.AuthMode.TRANSITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.AuthStep.ReplacePods;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthTransitionTest {
  private static Next<AuthStep> duringARollOut(AuthMode from, AuthMode to, AuthMode target) {
    AuthTransition plan = new AuthTransition(target, to, List.of(from, from, to), false, false);
    SetState.RollOut begun = new SetState.RollOut(1, 3, Optional.empty());
    return plan.next(
        new SetState(Optional.of(begun), Optional.empty(), Optional.empty()), plan.steps());
  }

  @Test
  void secretAndUserComeFirstAndNoModeIsLeftOut() {
    assertThat(new AuthTransition(REQUIRED, OFF, List.of(OFF), true, true).steps())
        .containsExactly(
            new AuthStep.CreateSecret(),
            new AuthStep.CreateUser(),
            new ReplacePods(TRANSITION),
            new ReplacePods(REQUIRED));
  }

  @Test
  void theWayBackCreatesNothing() {
    assertThat(new AuthTransition(OFF, REQUIRED, List.of(REQUIRED), true, true).steps())
        .containsExactly(new ReplacePods(TRANSITION), new ReplacePods(OFF));
  }

  @ParameterizedTest
  @CsvSource({"OFF, TRANSITION, REQUIRED", "REQUIRED, TRANSITION, OFF"})
  void theNextStepWaitsForTheLastPod(AuthMode from, AuthMode to, AuthMode target) {
    assertThat(duringARollOut(from, to, target)).isInstanceOf(Next.Wait.class);
  }

  @ParameterizedTest
  @CsvSource({"OFF, TRANSITION", "TRANSITION, REQUIRED", "OFF, REQUIRED"})
  void aStepIsTakenBackInItsMiddle(AuthMode from, AuthMode to) {
    assertThat(duringARollOut(from, to, OFF)).isEqualTo(new Next.Do<>(new ReplacePods(from)));
  }

  @Test
  void theKeyThatAnOutdatedManifestHasTakenIsGivenBack() {
    assertThat(duringARollOut(REQUIRED, OFF, REQUIRED))
        .isEqualTo(new Next.Do<>(new ReplacePods(REQUIRED)));
  }

  @Test
  void aRollOutThatOpensTheSetIsStopped() {
    assertThat(duringARollOut(REQUIRED, TRANSITION, REQUIRED))
        .isEqualTo(new Next.Do<>(new ReplacePods(REQUIRED)));
  }
}
