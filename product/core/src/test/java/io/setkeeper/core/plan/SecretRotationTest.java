package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.StuckPod.Template;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecretRotationTest {
  private static final SetState HEALTHY =
      new SetState(Optional.empty(), Optional.empty(), Optional.empty());

  /** The decision during a replacement of pods, at a pod that has a problem. */
  private static Next<KeyStep> atFailingPod(Template template, Optional<String> halted) {
    return SecretRotation.next(
        new SetState(
            Optional.of(new SetState.RollOut(0, 3, halted)),
            Optional.empty(),
            Optional.of("db-2 is down"),
            Optional.of(new StuckPod("db-2", template, false, true))),
        List.of(KeyStep.REMOVE_FORMER_KEY));
  }

  @Test
  void aPodWhoseTemplateWasFixedIsDeleted() {
    assertThat(atFailingPod(Template.GIVEN_UP, Optional.empty()))
        .isEqualTo(new Next.DeletePod<>("db-2"));
  }

  @Test
  void aPodThatHasNotHadItsTurnIsDeletedOnlyIfItsProblemLasts() {
    assertThat(atFailingPod(Template.FORMER, Optional.empty())).isInstanceOf(Next.Wait.class);
    assertThat(atFailingPod(Template.FORMER, Optional.of("it crashes")))
        .isEqualTo(new Next.DeletePod<>("db-2"));
  }

  @Test
  void aNewPodThatFailsStopsTheRotation() {
    assertThat(atFailingPod(Template.PRESENT, Optional.of("it crashes")))
        .isEqualTo(new Next.Halt<>(RollOutReason.POD_FAILS.with("it crashes")));
  }

  @Test
  void onlyARotationThatHasBegunContinuesInASetThatIsNotHealthy() {
    SetState ill = new SetState(Optional.empty(), Optional.empty(), Optional.of("no primary"));

    assertThat(SecretRotation.obstacle(ill, false))
        .contains(SecretRotationReason.NOT_HEALTHY.with("no primary"));
    assertThat(SecretRotation.obstacle(ill, true)).isEmpty();
  }

  @Test
  void aRotationWritesNoSecondKey() {
    List<KeyStep> left = List.of(KeyStep.ADD_KEY);

    assertThat(KeyRotation.next(HEALTHY, left, false)).isEqualTo(new Next.Do<>(KeyStep.ADD_KEY));
    assertThat(KeyRotation.next(HEALTHY, left, true))
        .isEqualTo(new Next.Refuse<>(SecretRotationReason.KEY_ROTATED_MEANWHILE.with()));
  }

  @Test
  void aRotationWritesNoSecondPassword() {
    List<PasswordStep> left = List.of(PasswordStep.STORE_NEXT);

    assertThat(PasswordRotation.next(HEALTHY, left, false))
        .isEqualTo(new Next.Do<>(PasswordStep.STORE_NEXT));
    assertThat(PasswordRotation.next(HEALTHY, left, true))
        .isEqualTo(new Next.Refuse<>(SecretRotationReason.PASSWORD_ROTATED_MEANWHILE.with()));
  }
}
