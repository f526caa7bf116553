package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConvergenceStatusTest {
  @Test
  void aPodThatIsNotCreatedYetIsWaitedFor() {
    Expect.waits(Scene.wholeSetOf(1).replicas(2), "its pod does not exist yet");
  }

  @Test
  void annotationsThatCantBeUnderstoodAreNamed() {
    Expect.refuses(
        Scene.wholeSetOf(3).annotations(Asked.unreadable(Annotations.MEMBER + "7")),
        "setkeeper.io/member-7: it is no JSON");
  }

  @Test
  void whatCantBeUnderstoodHoldsUpNothingElse() {
    Expect.reconfig(
        Scene.wholeSetOf(4).replicas(3).annotations(Asked.unreadable(Annotations.MEMBER + "7")));
  }

  @Test
  void aWholeSetSaysHowItsQuorumIs() {
    assertThat(Scene.wholeSetOf(3).decision().reason().toString())
        .contains("all 3 members are healthy: 3 of 3 voters healthy, majority 2");
  }

  @Test
  void twoVotersAreWarnedAbout() {
    assertThat(Scene.wholeSetOf(2).decision().reason().toString())
        .contains("the loss of either one stops all writes");
  }

  @Test
  void membersThatAreNoPodsAreReported() {
    Scene scene =
        Scene.wholeSetOf(2).member(Member.voter(7, HostPort.parse("backup.example.org:27017")));
    assertThat(scene.highestId(7).decision().reason().toString())
        .contains(
            "members that are not pods of this StatefulSet are kept: backup.example.org:27017");
  }

  @Test
  void aMemberThatLagsIsOwedItsVote() {
    Expect.waits(
        Scene.wholeSetOf(2)
            .replicas(3)
            .pod(2)
            .member(Member.newcomer(2, Scene.host(2)))
            .highestId(2)
            .sees(2, MemberState.SECONDARY, new OpTime(1, 940, 1)),
        "Waiting to give mongo-2 its vote");
  }

  private static Scene withACaughtUpNewcomer() {
    return Scene.wholeSetOf(2)
        .replicas(3)
        .pod(2)
        .member(Member.newcomer(2, Scene.host(2)))
        .highestId(2);
  }

  @Test
  void aMemberGetsNoVoteWhileItsPodAndPerhapsItsVolumeAreDeleted() {
    Scene scene = withACaughtUpNewcomer();
    assertThat(scene.decision().reason().what()).isEqualTo("Giving mongo-2 its vote");

    Expect.waits(scene.terminating(2), "its pod is being replaced");
    Expect.waits(scene.withoutPod(2), "its pod does not exist");
  }

  @Test
  void aNewPodGetsNoVoteByTheLastHeartbeatOfTheFormerMongod() {
    Scene scene = withACaughtUpNewcomer();

    Expect.waits(scene.refuses(2), "has not confirmed that it has the data");
  }

  @Test
  void aDelayedMemberThatAsksForAVoteGetsItDespiteItsLag() {
    Expect.reconfig(
        Scene.wholeSetOf(2)
            .replicas(3)
            .pod(2)
            .member(new Member(2, Scene.host(2), 0, 0, true, 60, false, false, Map.of()))
            .highestId(2)
            .sees(2, MemberState.SECONDARY, new OpTime(1, 940, 1))
            .annotations(Asked.delayedVoter(2, 60)));
  }

  @Test
  void aDeadMemberThatIsNoPodIsRemovedByOrderAndTheWaitSaysHow() {
    Expect.waits(
        Scene.wholeSetOf(2)
            .member(Member.voter(7, HostPort.parse("10.0.0.7:27017")))
            .highestId(7)
            .down(7),
        "setkeeper.io/remove-members=10.0.0.7:27017");
  }

  @Test
  void aMemberThatStaysRecoveringMayHaveToSyncAgain() {
    Expect.waits(
        Scene.wholeSetOf(3).sees(2, MemberState.RECOVERING, new OpTime(1, 900, 1)),
        "setkeeper status shows whether it is too stale");
  }

  @Test
  void moreMembersThanPodsAreNeverThere() {
    Expect.waits(
        Scene.wholeSetOf(1).replicas(1).annotations(Asked.size(2)), "but spec.replicas is 1");
  }

  @Test
  void aWaitForAMemberNamesIt() {
    assertThat(Scene.wholeSetOf(3).down(2).decision().reason().awaited()).contains("mongo-2");
    assertThat(Scene.wholeSetOf(3).withoutPod(2).down(2).decision().reason().awaited())
        .contains("mongo-2");
  }
}
