package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecondaryReconcilerTest {
  @Test
  void withoutAPrimaryMongodbElects() {
    Expect.waits(Scene.wholeSetOf(3).self(1).down(0), "elect a primary");
  }

  @Test
  void whereAPrimaryIsSeenItsKeeperActs() {
    Expect.waits(Scene.wholeSetOf(3).self(1), "mongo-0 is primary");
  }

  @Test
  void withoutAMajorityItSaysWhatMayBeOrdered() {
    Expect.waits(
        Scene.wholeSetOf(3).self(2).down(0).down(1).stopped(0).refuses(0).stopped(1).refuses(1),
        "setkeeper.io/recover-from='mongo-2@1/5 without mongo-0,mongo-1'");
  }

  @Test
  void theOrderThatItSaysNamesTheSilentOnesWithoutAVoteToo() {
    Scene scene = Scene.wholeSetOf(3).pod(3).member(Member.newcomer(3, Scene.host(3)));
    List.of(0, 1, 3).forEach(lost -> scene.down(lost).stopped(lost).refuses(lost));

    Expect.waits(scene.self(2), "without mongo-0,mongo-1,mongo-3'");
  }

  @Test
  void whoHasNoDataAdvisesNobodyToRecoverFromIt() {
    Expect.waits(
        Scene.wholeSetOf(3).self(2).down(0).down(1).sees(2, MemberState.RECOVERING, Scene.HEAD),
        "this one is RECOVERING");
  }

  @Test
  void whoWasRemovedWaitsToBeAdded() {
    Expect.waits(
        Scene.wholeSetOf(3).self(2).mongod(2, Scene.removedFrom(Scene.SET_ID)),
        "Waiting to be added");
  }

  @Test
  void whereNobodyIsAMemberAnyMoreAnEmptyPodHidesItNot() {
    Scene scene = new Scene().replicas(2).pod(0).pod(1).empty(1);
    Expect.refuses(
        scene.mongod(0, Scene.removedFrom(Scene.SET_ID)),
        "no pod that has the set's data is still a member");
  }

  /**
   * The set continued with mongo-2 alone, under an address that it no longer has. The others came
   * back with their old config, so they are kept out of elections.
   */
  @Test
  void whereOnlyOutdatedMembersAreLeftItSaysWhatMayBeOrdered() {
    ReplicaSetConfig newest =
        new ReplicaSetConfig(
            "rs0",
            new ConfigVersion(1, 7),
            List.of(Member.voter(2, HostPort.parse("10.0.0.3:27017"))),
            Optional.of(Scene.SET_ID));
    PersistedState record = new PersistedState.Initiated("7", Scene.SET_ID, 2).withOldestVersion(7);
    Expect.refuses(
        Scene.wholeSetOf(3)
            .self(2)
            .sees(0, MemberState.SECONDARY, Scene.HEAD)
            .mongod(2, new Mongod.Removed(Optional.of(newest), Scene.HEAD))
            .record(record),
        "setkeeper.io/recover-from='mongo-2@1/7 without 10.0.0.3:27017'");
  }

  /**
   * mongo-2 was scaled down in version 7 and kept its pod. The others lost the volumes that had the
   * newest version, and came back with version 5: nobody is unavailable, and nobody can be elected.
   */
  @ParameterizedTest
  @ValueSource(longs = {7, 8})
  void whereEveryMemberAnswersWithAnOldConfigTheOrderGivesUpNobody(long newest) {
    List<Member> others = List.of(Member.voter(0, Scene.host(0)), Member.voter(1, Scene.host(1)));
    ReplicaSetConfig without =
        new ReplicaSetConfig("rs0", new ConfigVersion(1, 7), others, Optional.of(Scene.SET_ID));
    PersistedState record =
        new PersistedState.Initiated("7", Scene.SET_ID, 2).withOldestVersion(newest);
    Scene scene =
        Scene.wholeSetOf(3)
            .self(2)
            .sees(0, MemberState.SECONDARY, Scene.HEAD)
            .mongod(2, new Mongod.Removed(Optional.of(without), Scene.HEAD))
            .record(record);
    String order = "mongo-2@1/7 without nobody";

    Expect.refuses(scene, "setkeeper.io/recover-from='" + order + "'");
    var write =
        Expect.action(scene.annotations(Asked.recoverFrom(order)), Action.WriteRecord.class);
    var force =
        Expect.action(
            scene.annotations(Asked.recoverFrom(order)).record(write.to()),
            Action.ForceReconfig.class);
    assertThat(force.to().members()).hasSize(3).containsAll(others);
  }

  /**
   * mongo-2 continued alone, after a recovery from a config without it. The two others came back
   * with their old volumes, and mongo-2 does not answer them: it may well be primary.
   */
  @Test
  void noOrderThatGivesUpNobodyIsCarriedOutWhileThePodWithTheNewestConfigIsSilent() {
    PersistedState record = new PersistedState.Initiated("7", Scene.SET_ID, 2).withOldestVersion(8);
    Scene scene = new Scene().replicas(3).self(0).record(record);
    for (int i = 0; i < 2; i++) {
      scene.pod(i).member(Member.voter(i, Scene.host(i)));
      scene.sees(i, MemberState.SECONDARY, Scene.HEAD);
    }
    scene.pod(2).annotations(Asked.recoverFrom("mongo-0@1/5 without nobody"));

    var _ = Expect.action(scene.silent(2), Action.Freeze.class);
    var _ = Expect.action(scene.refuses(2), Action.Freeze.class);
    var _ = Expect.action(scene.withoutPod(2), Action.Freeze.class);
  }

  private static Mongod doesNotFindItself(HostPort host) {
    return new Mongod.Removed(
        Optional.of(
            new ReplicaSetConfig(
                "rs0",
                new ConfigVersion(1, 5),
                List.of(Member.voter(0, host)),
                Optional.of(Scene.SET_ID))),
        Scene.HEAD);
  }

  @Test
  void aMongodThatDoesNotFindItselfInItsOwnConfigIsNoLostSet() {
    Mongod lost = doesNotFindItself(Scene.host(0));
    Expect.waits(new Scene().pod(0).mongod(0, lost), "delete the pod");
  }

  @Test
  void aPodThatIsNotThereForAMomentMayBeTheSet() {
    Expect.waits(
        new Scene().replicas(2).pod(0).mongod(0, Scene.removedFrom(Scene.SET_ID)),
        "Waiting to be added");
  }

  @Test
  void whoWasScaledDownAdvisesNobodyToRecoverFromIt() {
    Expect.waits(
        new Scene()
            .replicas(1)
            .pod(0)
            .empty(0)
            .pod(1)
            .self(1)
            .mongod(1, Scene.removedFrom(Scene.SET_ID)),
        "Waiting to be added");
  }

  @Test
  void aMongodThatDoesNotFindItselfUnderItsShortNameIsNoLostSet() {
    Mongod lost = doesNotFindItself(HostPort.parse("mongo-0.mongo:27017"));
    Expect.waits(new Scene().pod(0).mongod(0, lost), "delete the pod");
  }

  private static Scene allEmpty() {
    return Scene.wholeSetOf(3)
        .sees(0, MemberState.STARTUP2, OpTime.NONE)
        .sees(1, MemberState.STARTUP2, OpTime.NONE)
        .sees(2, MemberState.STARTUP2, OpTime.NONE);
  }

  @Test
  void aSetThatWasJustInitiatedHasNothingYetAndIsNoneThatLostIt() {
    Expect.waits(allEmpty().justInitiated().term(0), "elect a primary");
    // A member runs for election: there is a new term, but no primary yet.
    Expect.waits(allEmpty().justInitiated().term(1), "elect a primary");
  }

  @Test
  void whereNoMemberHasAnythingTheySayThatNobodyWillEverSync() {
    Expect.refuses(allEmpty(), "empty every volume of the set");
  }

  @Test
  void whereOnePodIsSilentItMayHaveTheData() {
    Expect.waits(allEmpty().silent(1), "Waiting for MongoDB to elect a primary");
  }

  @Test
  void aMemberThatIsCutOffSuggestsNoRecoveryWhileAnotherPodRuns() {
    Scene scene = Scene.wholeSetOf(3).self(2).down(0).down(1).silent(0).silent(1);

    Expect.waits(scene, "reports mongo-0, mongo-1 as running");
    Expect.waits(scene, "troubleshooting.md#a-node-is-dead");
    Expect.waits(scene.stopped(0), "reports mongo-1 as running");
    Expect.waits(scene.stopped(1), "recover-from");
  }
}
