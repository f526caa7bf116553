package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests of which sidecar acts, and of the rules that come first. */
class PrimaryReconcilerTest {
  @Test
  void aWholeSetIsLeftAlone() {
    Expect.rests(Scene.wholeSetOf(3));
  }

  @Test
  void onlyThePrimarysKeeperActs() {
    Expect.waits(Scene.wholeSetOf(3).replicas(1).self(1), "mongo-0 is primary");
  }

  @Test
  void aPausedSetIsNotTouched() {
    Expect.waits(Scene.wholeSetOf(3).replicas(1).annotations(Asked.pause()), "paused");
  }

  @Test
  void withoutAnAnswerOfTheOwnMongodNothingIsDone() {
    Expect.waits(Scene.wholeSetOf(3).silent(0), "Waiting for this pod's mongod");
  }

  @Test
  void aStatefulSetThatCantBeReadIsWaitedFor() {
    Expect.waits(
        Scene.wholeSetOf(3).statefulSet(new StatefulSetView.Unknown("forbidden")), "forbidden");
  }

  @Test
  void aStatefulSetThatIsGoneRemovesNobody() {
    Expect.waits(
        Scene.wholeSetOf(3).statefulSet(new StatefulSetView.Absent()), "the StatefulSet is gone");
  }

  @Test
  void aConfigThatIsNotCommittedIsWaitedFor() {
    Expect.waits(Scene.wholeSetOf(3).replicas(1).uncommitted(), "to be committed");
  }

  // The state ConfigMap.

  @Test
  void aSetWithoutARecordIsTakenOver() {
    var write =
        Expect.action(
            Scene.wholeSetOf(3).record(new PersistedState.None()), Action.WriteRecord.class);
    assertThat(write.to()).isEqualTo(new PersistedState.Initiated("", Scene.SET_ID, 2));
  }

  @Test
  void anIdInUseIsNotedBeforeAnythingElse() {
    var before = new PersistedState.Initiated("7", Scene.SET_ID, 1);
    Scene scene = Scene.wholeSetOf(3).replicas(1).record(before);
    assertThat(Expect.action(scene, Action.WriteRecord.class).to())
        .isEqualTo(before.havingUsedIds(2));
  }

  @Test
  void theConfigThatTheSetSettlesOnIsNoted() {
    Scene settled = Scene.wholeSetOf(3);
    Expect.rests(settled);
    PersistedState.Initiated before = new PersistedState.Initiated("7", Scene.SET_ID, 2);
    var write = Expect.action(settled.record(before), Action.WriteRecord.class);
    assertThat(write.to()).isEqualTo(before.havingCommitted(settled.config()));
  }

  @Test
  void newIdsAreSetApartBeforeAConfigHasThem() {
    var write = Expect.action(growing(), Action.WriteRecord.class);
    var record = (PersistedState.Initiated) write.to();
    assertThat(record.highestId()).isEqualTo(4);
    assertThat(ids(Expect.reconfig(growing().record(record)))).containsExactly(0, 1, 2, 3, 4);
  }

  @Test
  void whatAnotherPrimaryHasSetApartIsUsedToThisOne() {
    var others = new PersistedState.Initiated("7", Scene.SET_ID, 2);
    var record = others.reserving(4, new ConfigVersion(0, 9));
    assertThat(ids(Expect.reconfig(growing().record(record)))).containsExactly(0, 1, 2, 5, 6);
  }

  @Test
  void alsoWhereAForcedConfigKeepsItsTermUnderBoth() {
    var others = new PersistedState.Initiated("7", Scene.SET_ID, 2);
    var record = others.reserving(4, new ConfigVersion(1, 5));
    assertThat(ids(Expect.reconfig(growing().term(2).record(record))))
        .containsExactly(0, 1, 2, 5, 6);
  }

  @Test
  void andSoIsWhatWasSetApartForAnEarlierConfig() {
    var record =
        new PersistedState.Initiated("7", Scene.SET_ID, 2).reserving(4, new ConfigVersion(1, 4));
    assertThat(ids(Expect.reconfig(growing().record(record)))).containsExactly(0, 1, 2, 5, 6);
  }

  private static Scene growing() {
    return Scene.wholeSetOf(3).replicas(5).pod(3).empty(3).pod(4).empty(4);
  }

  private static List<Integer> ids(ReplicaSetConfig config) {
    return config.members().stream().map(Member::id).toList();
  }

  @Test
  void aRecordThatCantBeReadStopsEverything() {
    Expect.waits(
        Scene.wholeSetOf(5).replicas(3).record(new PersistedState.Unknown("forbidden")),
        "forbidden");
  }

  @Test
  void aRecordOfAnotherSetStopsEverything() {
    Expect.refuses(
        Scene.wholeSetOf(5)
            .replicas(3)
            .record(new PersistedState.Initiated("7", "000000000000000000000000", 4)),
        "not the set that the state ConfigMap names");
  }

  @Test
  void aSetWithoutAnIdentityIsNotTakenOverAndTheReasonSaysWhatCanBeDone() {
    Scene set = Scene.wholeSetOf(3).replicas(1).withoutSetId();
    Expect.refuses(set.record(new PersistedState.None()), "no settings.replicaSetId");
    Expect.refuses(set.record(new PersistedState.Unknown("broken")), "drop its database local");
  }

  @Test
  void aPrimaryOfASetWithoutAnIdentityStepsDownBeforeItLeaves() {
    Expect.action(Scene.wholeSetOf(3).withoutSetId().terminating(0), Action.StepDown.class);
  }
}
