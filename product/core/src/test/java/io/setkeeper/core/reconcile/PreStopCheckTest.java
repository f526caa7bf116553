package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreStopCheckTest {
  /** A set in which this member's pod terminates. */
  private static Scene leaving(int size, int ordinal) {
    return Scene.wholeSetOf(size).self(ordinal).terminating(ordinal);
  }

  private static void isOpen(Scene scene, String why) {
    PreStopCheck.Answer answer = scene.gate();
    assertThat(answer).as("%s", answer.why()).isInstanceOf(PreStopCheck.Open.class);
    assertThat(answer.why()).contains(why);
  }

  private static void isShut(Scene scene, String why) {
    PreStopCheck.Answer answer = scene.gate();
    assertThat(answer).as("%s", answer.why()).isInstanceOf(PreStopCheck.Shut.class);
    assertThat(answer.why()).contains(why);
  }

  /** The mongod may end as soon as the state ConfigMap says so. */
  private static void isGranted(Scene scene) {
    PreStopCheck.Answer answer = scene.gate();
    assertThat(answer).as("%s", answer.why()).isInstanceOf(PreStopCheck.Granted.class);
    assertThat(answer.why()).contains("a majority stays");
  }

  @Test
  void aPrimaryStepsDownFirst() {
    isShut(leaving(3, 0), "still primary");
  }

  @Test
  void whoWasPrimaryWaitsUntilAnotherTakesWrites() {
    isShut(leaving(3, 0).sees(0, MemberState.SECONDARY, Scene.HEAD), "no other member");
  }

  @Test
  void aPrimaryThatDoesNotSayItselfThatItTakesWritesDoesNotCount() {
    isShut(leaving(3, 2).silent(0), "no other member");
  }

  @Test
  void aMemberWhosePodIsGoneDoesNotCountThoughItsLastHeartbeatIsRecent() {
    isShut(leaving(3, 1).withoutPod(2), "no healthy majority");
  }

  @Test
  void aPrimaryWhosePodIsGoneAcceptsNoWrites() {
    isShut(leaving(5, 1).withoutPod(0), "no other member");
  }

  @Test
  void aSecondaryMayEndWhereAMajorityStays() {
    isGranted(leaving(3, 2));
  }

  @Test
  void aSecondaryThatTheMajorityNeedsWaits() {
    isShut(leaving(3, 2).down(1), "no healthy majority");
  }

  @Test
  void aMemberThatIsNotWellCostsNoMajority() {
    isGranted(leaving(3, 2).sees(2, MemberState.RECOVERING, Scene.HEAD));
  }

  @Test
  void anArbiterThatStaysElects() {
    Scene scene = leaving(2, 1).replicas(3).arbiter(2);
    isGranted(scene);
  }

  @Test
  void ofTwoThatLeaveTogetherTheLowerOrdinalGoesFirst() {
    isGranted(leaving(3, 1).terminating(2));
  }

  @Test
  void andTheHigherOneWaitsForItsReturn() {
    isShut(leaving(3, 2).terminating(1), "no healthy majority");
  }

  @Test
  void whoWasLetGoBeforeDoesNotStayThoughItLooksAsWellAsEver() {
    isShut(leaving(3, 1).terminating(2).silent(2), "no healthy majority");
    isShut(leaving(3, 1).silent(2), "no healthy majority");
  }

  @Test
  void whoIsScaledDownDoesNotStayEither() {
    isShut(leaving(3, 1).replicas(2).terminating(2), "no healthy majority");
  }

  @Test
  void whoIsScaledDownWaitsUntilItIsRemoved() {
    isShut(leaving(3, 2).replicas(2), "not removed yet");
  }

  @Test
  void whoIsRemovedMayEnd() {
    isOpen(leaving(3, 2).mongod(2, Scene.removedFrom(Scene.SET_ID)), "no longer a member");
  }

  @Test
  void theOnlyMemberMayEnd() {
    isOpen(leaving(1, 0), "only member");
  }

  @Test
  void theOnlyMemberOfAnActiveSiteDoesNotWaitForItsStandby() {
    Member standby = Member.newcomer(1, HostPort.parse("db.example.com:27017"));
    isOpen(leaving(1, 0).member(SiteRole.STANDBY.assign(standby)), "only member");
  }

  @Test
  void allMayEndWhereTheStatefulSetIsScaledToZero() {
    isOpen(leaving(3, 0).replicas(0), "whole StatefulSet");
  }

  @Test
  void allMayEndWhereTheStatefulSetIsGone() {
    isOpen(
        leaving(3, 0).terminating(1).terminating(2).statefulSet(new StatefulSetView.Absent()),
        "whole StatefulSet");
  }

  /** The StatefulSet was deleted without its pods, and is about to be replaced. */
  @Test
  void aSinglePodWithoutAStatefulSetEndsOnlyWhereAMajorityStays() {
    isOpen(leaving(3, 0).statefulSet(new StatefulSetView.Absent()), "a majority stays");
    isShut(leaving(3, 0).down(1).statefulSet(new StatefulSetView.Absent()), "no healthy majority");
  }

  @Test
  void aSizeThatCantBeUnderstoodIsNoStatefulSetThatGoes() {
    isShut(leaving(3, 0).annotations(Asked.unreadable(Annotations.SIZE)), "still primary");
  }

  @Test
  void aMongodThatDoesNotRunHoldsUpNobody() {
    isOpen(leaving(3, 2).refuses(2), "does not run");
  }

  @Test
  void aMongodThatIsSilentMayBeThePrimary() {
    isShut(leaving(3, 2).silent(2), "does not answer");
  }

  @Test
  void withTheApiServerUnavailableItAnswersByWhatMongodSays() {
    isShut(
        Scene.wholeSetOf(3).statefulSet(new StatefulSetView.Unknown("timeout")), "still primary");
  }

  @Test
  void withTheApiServerUnavailableNobodyCountsAsScaledDown() {
    isOpen(
        leaving(3, 2).replicas(2).statefulSet(new StatefulSetView.Unknown("timeout")),
        "a majority stays");
  }

  @ParameterizedTest
  @CsvSource({"10,5", "30,15", "40,20", "60,40", "120,100"})
  void mongodKeepsHalfOfTheGracePeriodOrTwentySeconds(int grace, int timeout) {
    assertThat(PreStopCheck.timeout(Duration.ofSeconds(grace))).hasSeconds(timeout);
  }

  @Test
  void inAPausedSetThePrimaryWaitsForNobodyToStepItDown() {
    isOpen(leaving(3, 0).annotations(Asked.pause()), "the set is paused");
    isShut(leaving(3, 0).down(1).annotations(Asked.pause()), "no healthy majority");
  }
}
