package io.setkeeper.core.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.reconcile.Scene;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests of what a sidecar holds its terminating pod for after its mongod has ended. */
class TerminationHoldTest {
  /** Three members. The mongod of mongo-2 has ended. */
  private static Scene lastOf(int replicas) {
    return Scene.wholeSetOf(3).replicas(replicas).self(2).terminating(2).refuses(2);
  }

  @Test
  void aScaledDownPodIsHeldUntilItsMemberIsRemoved() {
    assertThat(TerminationHold.reason(lastOf(2).snapshot()))
        .hasValueSatisfying(it -> assertThat(it).contains("mongo-2.").doesNotContain("mongo-1."));
  }

  @Test
  void andUntilTheOthersThatGoAfterItAreRemovedAndThatIsCommitted() {
    Scene removed = new Scene().replicas(1).highestId(2).self(2).pvc(0);
    for (int i = 0; i < 2; i++) {
      removed.pod(i).member(Member.voter(i, Scene.host(i)));
    }
    removed.pod(2).terminating(2).refuses(2);
    assertThat(TerminationHold.reason(removed.snapshot()))
        .hasValueSatisfying(it -> assertThat(it).contains("mongo-1.").doesNotContain("mongo-2."));
    assertThat(TerminationHold.reason(removed.replicas(2).snapshot())).isEmpty();
    assertThat(TerminationHold.reason(removed.uncommitted().snapshot()))
        .hasValueSatisfying(it -> assertThat(it).contains("committed"));
  }

  /** Nobody can remove a member without a primary, and here is none to remove. */
  @Test
  void aPodThatNeverJoinedIsNotHeldWhileThereIsNoPrimary() {
    Scene scene = new Scene().replicas(2).self(2).pod(2).terminating(2).refuses(2);
    for (int i = 0; i < 2; i++) {
      scene
          .pod(i)
          .member(Member.voter(i, Scene.host(i)))
          .sees(i, MemberState.SECONDARY, Scene.HEAD);
    }
    assertThat(TerminationHold.reason(scene.snapshot())).isEmpty();
    assertThat(TerminationHold.reason(scene.replicas(1).snapshot())).isPresent();
    assertThat(TerminationHold.reason(scene.replicas(2).silent(0).snapshot())).isPresent();
  }

  @Test
  void aPodThatComesBackIsNotHeld() {
    assertThat(TerminationHold.reason(lastOf(3).snapshot())).isEmpty();
  }

  @Test
  void aStatefulSetThatGoesAltogetherHoldsNobody() {
    assertThat(TerminationHold.reason(lastOf(2).deleting().snapshot())).isEmpty();
    assertThat(TerminationHold.reason(lastOf(0).snapshot())).isEmpty();
  }

  @Test
  void whereNobodyTellsOfAConfigThereIsNothingToHoldFor() {
    assertThat(TerminationHold.reason(lastOf(2).silent(0).silent(1).snapshot())).isEmpty();
  }

  @Test
  void itsKeeperAsksTheOthersForThat() {
    assertThat(asked(lastOf(2).snapshot())).containsExactly("mongo-0", "mongo-1");
    assertThat(asked(lastOf(3).snapshot())).isEmpty();
  }

  private static List<String> asked(Snapshot look) {
    Mongod own = look.ownMongod();
    return new ProbeTargets(look.self(), look.statefulSet(), look.pods(), pod -> false)
        .others(own).stream().map(Pod::name).toList();
  }
}
