package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The decisions about a step from allowTLS to preferTLS whose first pod does not start. */
class TlsRollOutTest {
  private static final TlsUse ALLOW = TlsUse.of(TlsMode.ALLOW);
  private static final TlsUse PREFER = TlsUse.of(TlsMode.PREFER);
  private static final StepReason FAILS = RollOutReason.POD_FAILS.with("it crashes");

  private static SetState halted(StuckPod.Template template, boolean terminating) {
    return new SetState(
        Optional.of(new SetState.RollOut(0, 3, Optional.of("it crashes"))),
        Optional.empty(),
        Optional.of("db-2 is not ready"),
        Optional.of(new StuckPod("db-2", template, terminating, true)));
  }

  private static Next<TlsUse> next(SetState set, TlsUse template, TlsMode target) {
    return new TlsRollOut(target, List.of(template, ALLOW, ALLOW, PREFER), template::equals, false)
        .next(set, TlsTransition.steps(template, target));
  }

  @Test
  void theWayOnHalts() {
    assertThat(next(halted(StuckPod.Template.PRESENT, false), PREFER, TlsMode.REQUIRE))
        .isEqualTo(new Next.Halt<TlsUse>(FAILS));
  }

  @Test
  void theWayBackChangesTheTemplateThenDeletesThePodAndWaitsForIt() {
    assertThat(next(halted(StuckPod.Template.PRESENT, false), PREFER, TlsMode.DISABLED))
        .isEqualTo(new Next.Do<>(ALLOW));
    assertThat(next(halted(StuckPod.Template.GIVEN_UP, false), ALLOW, TlsMode.DISABLED))
        .isEqualTo(new Next.DeletePod<TlsUse>("db-2"));
    assertThat(next(halted(StuckPod.Template.GIVEN_UP, true), ALLOW, TlsMode.DISABLED))
        .isEqualTo(new Next.Wait<TlsUse>(RollOutReason.POD_ENDING.with("db-2")));
  }

  @Test
  void aNewCallReplacesThePodUnlessItIsGoingOrWouldFailAgain() {
    SetState set = halted(StuckPod.Template.PRESENT, false);

    assertThat(TlsRollOut.restart(set, Optional.empty())).contains(new Next.DeletePod<>("db-2"));
    assertThat(TlsRollOut.restart(set, Optional.of(FAILS))).contains(new Next.Refuse<>(FAILS));
    assertThat(TlsRollOut.restart(halted(StuckPod.Template.PRESENT, true), Optional.empty()))
        .isEmpty();
  }
}
