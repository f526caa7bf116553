package io.setkeeper.core.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.reconcile.Asked;
import io.setkeeper.core.reconcile.Scene;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReadinessTest {
  private static final Mongod NOT_TRUSTED =
      new Mongod.Unknown("its certificate is not valid", false);

  /** mongo-0 is primary. The snapshot is from the sidecar of mongo-2, whose pod was replaced. */
  private static Scene replaced() {
    return Scene.wholeSetOf(3).self(2).isPrimary(0);
  }

  private static Optional<String> said(Scene scene, Optional<String> before) {
    return after(new Readiness(before, Optional.empty(), Optional.empty()), scene, 0).objection();
  }

  private static Readiness after(Readiness before, Scene scene, int seconds) {
    return before.after(scene.snapshot(), Duration.ofSeconds(10), Scene.NOW.plusSeconds(seconds));
  }

  private static void isReady(Scene scene) {
    assertThat(said(scene, Optional.of("the loop has not begun"))).isEmpty();
  }

  private static void isNotReady(Scene scene, String because) {
    assertThat(said(scene, Optional.empty()))
        .hasValueSatisfying(why -> assertThat(why).contains(because));
  }

  @Test
  void aMemberThatFollowsThePrimaryIsReady() {
    isReady(replaced());
    isReady(Scene.wholeSetOf(3).self(0).isPrimary(0));
  }

  @ParameterizedTest
  @EnumSource(names = {"STARTUP", "STARTUP2", "RECOVERING", "ROLLBACK"})
  void aMemberThatHasNoDataToGiveYetIsNot(MemberState state) {
    isNotReady(replaced().sees(2, state, OpTime.NONE), state.name());
  }

  @Test
  void aMemberThatIsFarBehindIsNot() {
    isReady(replaced().sees(2, MemberState.SECONDARY, new OpTime(1, 990, 1)));
    isNotReady(replaced().sees(2, MemberState.SECONDARY, new OpTime(1, 989, 1)), "11 s behind");
  }

  @Test
  void aDelayedMemberIsBehindByWhatItIsToBe() {
    Member delayed = new Member(2, Scene.host(2), 0, 0, true, 600, false, false, Map.of());
    Scene scene = new Scene().replicas(3).self(2);
    scene.pod(0).member(Member.voter(0, Scene.host(0)));
    scene.pod(1).member(Member.voter(1, Scene.host(1))).pod(2).member(delayed).isPrimary(0);
    isReady(scene.sees(2, MemberState.SECONDARY, new OpTime(1, 395, 1)));
  }

  @Test
  void aMemberThatCantJoinIsNotReadySoThatARolloutStopsAtIt() {
    isNotReady(replaced().down(0).down(1), "does not reach it");
    isNotReady(replaced().mongod(2, NOT_TRUSTED), "its certificate is not valid");
    isNotReady(replaced().unheardFor(0, Duration.ofSeconds(11)), "can't reach this pod's mongod");
    isNotReady(replaced().mongod(2, Scene.removedFrom(Scene.SET_ID)), "not a member");
    isNotReady(replaced().empty(2), "not a member");
  }

  @Test
  void aMemberThatRecoversOnlyBecauseItsKeyIsRejectedSaysThatItIsCutOff() {
    Scene scene = replaced().sees(2, MemberState.RECOVERING, Scene.HEAD);
    isNotReady(scene, "this member is RECOVERING");
    isNotReady(scene.down(0).down(1), "does not reach it");
  }

  @Test
  void anArbiterIsReadyWithoutDataButNotWithoutAPrimary() {
    Scene scene = replaced().sees(2, MemberState.ARBITER, OpTime.NONE);
    isReady(scene);
    isNotReady(scene.down(0).down(1), "does not reach it");
  }

  @Test
  void aMemberThatARecoveryLeftOutIsNotReadyHoweverManyItSees() {
    Scene leftOut = replaced().sees(0, MemberState.SECONDARY, Scene.HEAD);
    leftOut.record(new PersistedState.Initiated("7", Scene.SET_ID, 2).withOldestVersion(1_000_005));
    isNotReady(leftOut, "replaced");
  }

  @Test
  void anElectionMakesNobodyUnready() {
    isReady(replaced().sees(0, MemberState.SECONDARY, Scene.HEAD));
  }

  /** The old primary's label is gone, and the new one's is not there yet. */
  @Test
  void aFailoverLetsNoRolloutContinue() {
    Readiness held = after(Readiness.waitingFor("the first pass"), replaced().empty(2), 0);
    Scene between = Scene.wholeSetOf(3).self(2).empty(2);
    assertThat(after(held, between, 20).objection()).isEqualTo(held.objection()).isPresent();
    assertThat(after(held, between, 40).objection()).isEmpty();
  }

  @Test
  void aStatefulSetThatStaysUnreadableHoldsNobodyBack() {
    Scene unread = replaced().statefulSet(new StatefulSetView.Unknown("no answer"));
    Readiness held = after(Readiness.waitingFor("the first pass"), unread, 0);
    assertThat(after(held, unread, 15).objection()).isPresent();
    assertThat(after(held, unread, 16).objection()).isEmpty();
  }

  @Test
  void aSetWithoutAPrimaryGetsAllItsPods() {
    isReady(Scene.wholeSetOf(3).self(2).down(0).down(1));
    isReady(Scene.emptyPods(1, 3));
  }

  @Test
  void thePodsThatAreStillToComeComeAtOnce() {
    isReady(replaced().replicas(5).empty(2));
    isNotReady(replaced().replicas(5).pod(3).pod(4).empty(2), "not a member");
    isNotReady(replaced().withoutPod(1).empty(2), "not a member");
  }

  @Test
  void aPauseMakesNoMemberOfUse() {
    isNotReady(replaced().annotations(Asked.pause()).empty(2), "not a member");
  }

  @Test
  void whileTheStatefulSetCantBeReadWhatWasSaidLastHolds() {
    Scene unread = replaced().statefulSet(new StatefulSetView.Unknown("not read yet"));
    assertThat(said(unread, Optional.empty())).isEmpty();
    assertThat(said(unread, Optional.of("the loop has not begun"))).isPresent();
  }

  /** Its node may end the pod while a rolling update waits for it. */
  @Test
  void aPodThatEndsIsAsItWas() {
    Scene ends = replaced().terminating(2).silent(2);
    assertThat(said(ends, Optional.empty())).isEmpty();
    assertThat(said(ends, Optional.of("it can't join"))).contains("it can't join");
  }

  @Test
  void aPodThatIsToGoIsReady() {
    isReady(replaced().replicas(2).empty(2));
    isReady(replaced().deleting().empty(2));
    isReady(replaced().statefulSet(new StatefulSetView.Absent()).empty(2));
  }

  @Test
  void aFencedMemberIsReadyOnlyUntilTheLaterPodsExist() {
    Join standby = new Join(Join.Phase.FOLLOW, List.of(), List.of(), Set.of()).withStandby(true);
    Scene fenced =
        Scene.wholeSetOf(3)
            .self(0)
            .mongod(0, Scene.removedFrom(Scene.SET_ID))
            .record(new PersistedState.Initiated("1", Scene.SET_ID, 2).with(standby));

    isNotReady(fenced, "not a member");
    isReady(fenced.withoutPod(2));
  }

  @Test
  void aDisconnectedStandbyMemberIsReadyOnlyUntilTheLaterPodsExist() {
    Join standby = new Join(Join.Phase.FOLLOW, List.of(), List.of(), Set.of()).withStandby(true);
    Scene disconnected =
        Scene.wholeSetOf(1)
            .replicas(3)
            .pod(1)
            .pod(2)
            .member(Member.newcomer(1, Scene.host(1)))
            .self(1)
            .down(0)
            .record(new PersistedState.Initiated("1", Scene.SET_ID, 2).with(standby));

    isNotReady(disconnected, "does not reach");
    isReady(disconnected.withoutPod(2));
  }
}
