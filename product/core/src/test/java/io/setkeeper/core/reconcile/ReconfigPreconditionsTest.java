package io.setkeeper.core.reconcile;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReconfigPreconditionsTest {
  @Test
  void aStepThatLeavesAHealthyMajorityIsTaken() {
    Expect.reconfig(Scene.wholeSetOf(5).replicas(4).down(1));
  }

  @Test
  void aStepThatLeavesNoneIsWaitedWith() {
    Expect.waits(Scene.wholeSetOf(5).replicas(4).down(1).down(2), "Postponed: Removing");
  }

  @Test
  void aMemberThatWasNotHeardOfForTwoHeartbeatsAndASecondIsNotHealthy() {
    Expect.waits(
        Scene.wholeSetOf(3).replicas(2).silentFor(1, Duration.ofMillis(5_001)),
        "would not be a healthy majority");
  }

  @Test
  void aMemberThatWasHeardOfLatelyIsHealthy() {
    Expect.reconfig(Scene.wholeSetOf(3).replicas(2).silentFor(1, Duration.ofSeconds(5)));
  }

  @Test
  void anArbiterAcknowledgesNoWriteAndDoesNotCount() {
    Scene scene = Scene.wholeSetOf(4).arbiter(4).highestId(4).writeConcernSet();
    Expect.waits(
        scene.replicas(5).annotations(Asked.votes(3, 0)).down(1).down(2),
        "would not be a healthy majority");
  }

  /**
   * The vote of a member whose annotation can't be read is never taken: the member stays as it is.
   */
  @Test
  void noVoteIsGivenWhileAVoterWithoutDataKeepsItsOwn() {
    Scene scene =
        Scene.wholeSetOf(4)
            .pod(4)
            .member(Member.newcomer(4, Scene.host(4)))
            .replicas(5)
            .highestId(4)
            .annotations(Asked.unreadable("setkeeper.io/member-3"));
    Expect.reconfig(scene);
    Expect.waits(scene.sees(3, MemberState.STARTUP2, OpTime.NONE), "votes but has no data yet");
  }

  @Test
  void theWaitSaysTheQuorumBeforeAndAfter() {
    Expect.waits(
        Scene.wholeSetOf(3).replicas(2).down(1),
        "before: 2 of 3 voters healthy, majority 2; after: 1 of 2 voters healthy, majority 2");
  }

  @Test
  void theWaitSaysWhomItWaitsForAndHowToHaveBackWhoWasScaledDownTooEarly() {
    Expect.waits(
        Scene.wholeSetOf(5).replicas(3).down(2).down(3).down(4).withoutPod(3).withoutPod(4),
        "when more of these members are healthy: mongo-2,"
            + " mongo-3.mongo.default.svc.cluster.local:27017 (its pod terminated before the"
            + " member was removed: scale up to bring it back)");
  }

  @Test
  void whereAnArbiterIsInTheWayTheWaitSaysSo() {
    Scene scene =
        Scene.wholeSetOf(2)
            .pod(2)
            .member(Member.arbiter(2, HostPort.parse("arbiter.example.org:27017")))
            .sees(2, MemberState.ARBITER, OpTime.NONE)
            .highestId(2)
            .writeConcernSet();
    Expect.waits(scene.replicas(1), "first request the removal of an arbiter");
  }

  @Test
  void whereAMemberIsBeingReplacedTheWaitNamesIt() {
    Expect.waits(
        Scene.wholeSetOf(2).replicas(3).pod(2).empty(2).terminating(1),
        "mongo-1 (its pod is being replaced)");
  }
}
