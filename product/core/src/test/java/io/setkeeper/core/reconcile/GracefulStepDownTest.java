package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GracefulStepDownTest {
  @Test
  void aPrimaryWhosePodTerminatesStepsDown() {
    Expect.action(Scene.wholeSetOf(3).terminating(0), Action.StepDown.class);
  }

  @Test
  void itDoesSoEvenWhileTheConfigIsNotCommitted() {
    Expect.action(Scene.wholeSetOf(3).terminating(0).uncommitted(), Action.StepDown.class);
  }

  @Test
  void itDoesSoThoughTheWantedSizeCantBeUnderstood() {
    Expect.action(
        Scene.wholeSetOf(3).terminating(0).annotations(Asked.unreadable(Annotations.SIZE)),
        Action.StepDown.class);
  }

  @Test
  void itStaysWhereNobodyElseIsCaughtUp() {
    Expect.rests(
        Scene.wholeSetOf(2).terminating(0).sees(1, MemberState.SECONDARY, new OpTime(1, 900, 1)));
  }

  @Test
  void itStaysWhereTheOnlyOtherOneHasNoPriority() {
    Expect.rests(
        Scene.wholeSetOf(1)
            .terminating(0)
            .replicas(2)
            .pod(1)
            .member(
                new Member(
                    1,
                    Scene.host(1),
                    1,
                    0,
                    false,
                    0,
                    false,
                    false,
                    Map.of("setkeeper", "priority")))
            .highestId(1)
            .annotations(Asked.priority(1, 0)));
  }

  @Test
  void whereAllLeaveItSwitchesOverToSomebodyWhoLeavesAfterIt() {
    Expect.action(
        Scene.wholeSetOf(3).terminating(0).terminating(1).terminating(2), Action.StepDown.class);
  }

  @Test
  void itStaysPrimaryUntilItIsItsTurnToLeave() {
    Scene second =
        Scene.wholeSetOf(3)
            .self(1)
            .sees(0, MemberState.SECONDARY, Scene.HEAD)
            .sees(1, MemberState.PRIMARY, Scene.HEAD)
            .terminating(1);
    Expect.action(second, Action.StepDown.class);
    Expect.rests(second.terminating(0));
    Expect.action(
        second.down(0), Action.StepDown.class); // its node is off, so it terminates forever
  }

  /** The primary 0 terminates, and the mongod of this pod has run for these seconds. */
  private static Scene afterTheStartOf(int ordinal, int seconds) {
    return Scene.wholeSetOf(3)
        .terminating(0, Duration.ofMinutes(1))
        .runs(ordinal, "mongo", Duration.ofSeconds(seconds));
  }

  @Test
  void itWaitsUntilClientsCanReachAMemberThatHasJustStarted() {
    Expect.waits(afterTheStartOf(1, 9).firstSeenAgo(Duration.ZERO), "mongo-1 could take over");
    Expect.action(afterTheStartOf(1, 10).firstSeenAgo(Duration.ZERO), Action.StepDown.class);
  }

  @Test
  void itWaitsForEveryMemberThatCouldTakeOverAndForNoOther() {
    Expect.waits(afterTheStartOf(2, 3).firstSeenAgo(Duration.ZERO), "mongo-2 could take over");
    Expect.action(afterTheStartOf(2, 3).down(2).firstSeenAgo(Duration.ZERO), Action.StepDown.class);
  }

  @Test
  void theOtherRulesContinueWhileItWaits() {
    Expect.action(
        afterTheStartOf(1, 3).highestId(1).firstSeenAgo(Duration.ZERO), Action.WriteRecord.class);
  }

  @Test
  void itKeepsTenSecondsOfTheHooksTimeForTheStepDown() {
    Expect.waits(afterTheStartOf(1, 3).firstSeenAgo(Duration.ofSeconds(29)), "has just started");
    Expect.action(
        afterTheStartOf(1, 3).firstSeenAgo(Duration.ofSeconds(30)), Action.StepDown.class);
    Expect.action(
        afterTheStartOf(1, 3).terminating(0, Duration.ofSeconds(20)).firstSeenAgo(Duration.ZERO),
        Action.StepDown.class);
  }

  @Test
  void itDoesNotWaitWhileAnotherPodWaitsForIt() {
    Expect.action(
        afterTheStartOf(1, 3).terminating(2).firstSeenAgo(Duration.ZERO), Action.StepDown.class);
  }

  @Test
  void itDoesNotWaitForAStartTimeFarInTheFuture() {
    Expect.action(afterTheStartOf(1, -60).firstSeenAgo(Duration.ZERO), Action.StepDown.class);
  }

  @Test
  void itDoesNotSwitchOverToAMemberWhosePodIsGone() {
    Scene alone = Scene.wholeSetOf(3).terminating(0).down(1).withoutPod(2);
    assertThat(alone.decision().reason().rule()).isNotEqualTo("hand-over-before-leaving");
  }

  @Test
  void itDoesNotSwitchOverToSomebodyWhoWasScaledDown() {
    Scene alone = Scene.wholeSetOf(2).replicas(1).terminating(0).terminating(1);
    assertThat(alone.decision().reason().rule()).isNotEqualTo("hand-over-before-leaving");
  }

  @Test
  void itStaysWhereTheWholeStatefulSetGoes() {
    Expect.waits(Scene.wholeSetOf(3).terminating(0).replicas(0), "Keeping every member");
  }
}
