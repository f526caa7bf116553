package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InitiationTest {
  private static final Mongod UNSEEN =
      new Mongod.Uninitiated(Mongod.Contents.UNSEEN, Optional.empty());

  private static final PersistedState.Initiating BY_MONGO_0 =
      new PersistedState.Initiating("1", "mongo-0", "uid-mongo-0", List.of("claim-0"));

  @Test
  void theFirstPodTakesTheLeaseFirst() {
    Expect.action(Scene.emptyPods(1, 3), Action.TakeLease.class);
  }

  @Test
  void underTheLeaseItCreatesTheStateConfigMapWithItsPodAndThePvcs() {
    var write = Expect.action(Scene.emptyPods(1, 3).ownLease(), Action.WriteRecord.class);

    assertThat(write.from()).isEqualTo(new PersistedState.None());
    assertThat(write.to())
        .isEqualTo(new PersistedState.Initiating("", "mongo-0", "uid-mongo-0", List.of("claim-0")));
  }

  @Test
  void underTheRecordItInitiatesWithItsFinalName() {
    var initiate = Expect.action(Scene.emptyPods(1, 3).record(BY_MONGO_0), Action.Initiate.class);

    assertThat(initiate.config().members()).containsExactly(Member.voter(0, Scene.host(0)));
  }

  @Test
  void aPeerThatMayHaveGotTheConfigStopsTheSecondAttempt() {
    Expect.waits(Scene.emptyPods(2, 3).silent(1).record(BY_MONGO_0), "mongo-1 does not answer yet");
  }

  @Test
  void podsThatAnswerTogetherAreInitiatedTogetherWithAnOddNumberOfVotes() {
    var initiate = Expect.action(Scene.emptyPods(4, 4).record(BY_MONGO_0), Action.Initiate.class);

    assertThat(initiate.config().members()).extracting(Member::id).containsExactly(0, 1, 2, 3);
    assertThat(Expect.voterIds(initiate.config())).containsExactly(0, 1, 2);
  }

  @Test
  void theOwnMongodIsInitiatedThoughItsVolumeCantBeSeenForItKeepsWhatItHolds() {
    var initiate =
        Expect.action(
            Scene.emptyPods(3, 3).mongod(0, UNSEEN).record(BY_MONGO_0), Action.Initiate.class);

    assertThat(initiate.config().members()).extracting(Member::id).containsExactly(0, 1, 2);
  }

  @Test
  void anotherMongodWhoseVolumeCantBeSeenMayHaveData() {
    Expect.waits(Scene.emptyPods(2, 3).mongod(1, UNSEEN).ownLease(), "SETKEEPER_KEY_FILE");
    Expect.waits(
        Scene.emptyPods(2, 3).mongod(1, UNSEEN).record(BY_MONGO_0), "mongo-1 may have data");
  }

  @Test
  void aNewcomerWhoseVolumeCantBeSeenSaysWhatAPersonCanDo() {
    Expect.refuses(
        Scene.emptyPods(2, 3)
            .self(1)
            .mongod(1, UNSEEN)
            .record(new PersistedState.Initiated("1", "set", 0)),
        "SETKEEPER_KEY_FILE");
  }

  @Test
  void whereThePvcsCantBeListedNothingIsInitiated() {
    Expect.waits(Scene.emptyPods(1, 3).unlistedPvcs("it may not list them").ownLease(), "not list");
    Expect.waits(
        Scene.emptyPods(1, 3).unlistedPvcs("it may not list them").record(BY_MONGO_0),
        "it may not list them");
  }

  @Test
  void anotherOrdinalNeverInitiates() {
    Expect.waits(Scene.emptyPods(3, 3).self(1).ownLease(), "Waiting for mongo-0 to initiate");
  }

  @Test
  void theLowestOrdinalIsThatOfTheOrdinalsStart() {
    Expect.waits(
        Scene.emptyPods(1, 3).firstOrdinal(5).ownLease(), "Waiting for mongo-5 to initiate");
  }

  @Test
  void aSilentPeerMayHoldAConfig() {
    Expect.waits(Scene.emptyPods(2, 3).silent(1).ownLease(), "mongo-1 does not answer yet");
  }

  @Test
  void anOldPvcWhosePodIsNotCreatedYetMayHoldAConfig() {
    Expect.waits(
        Scene.emptyPods(1, 3).pvc(2).ownLease(), "the pod of PVC data-mongo-2 does not exist yet");
  }

  @Test
  void aPeerWithAConfigStopsTheInitiation() {
    Expect.waits(
        Scene.emptyPods(2, 3).mongod(1, Scene.removedFrom(Scene.SET_ID)).ownLease(),
        "mongo-1 already has a replica-set config");
  }

  @Test
  void aPeerWithDataStopsTheInitiation() {
    Expect.waits(
        Scene.emptyPods(2, 3).mongod(1, new Mongod.Uninitiated(false, Optional.empty())).ownLease(),
        "mongo-1 already has data");
  }

  @Test
  void cachesAreNotEnoughToInitiate() {
    Expect.looksAgain(Scene.emptyPods(1, 3).cached().ownLease());
  }

  @Test
  void anotherKeepersLeaseIsWaitedFor() {
    Expect.waits(
        Scene.emptyPods(1, 3).lease(new LeaseView.Held("mongo-1", Scene.NOW.plusSeconds(5))),
        "mongo-1 holds the Lease");
  }

  @Test
  void aLeaseThatRanOutIsTaken() {
    Expect.action(
        Scene.emptyPods(1, 3).lease(new LeaseView.Held("mongo-1", Scene.NOW.minusSeconds(1))),
        Action.TakeLease.class);
  }

  @Test
  void ownDatabasesWithoutAConfigAreAPersonsDecision() {
    Expect.refuses(
        Scene.emptyPods(1, 3).mongod(0, new Mongod.Uninitiated(false, Optional.of("rs0"))),
        "has databases but no replica-set config");
  }

  @Test
  void aRecordThatNamesAnotherPodIsItsToFinish() {
    Expect.waits(
        Scene.emptyPods(2, 3).self(1).record(BY_MONGO_0), "Waiting for mongo-0 to initiate");
  }

  @Test
  void aRecordWhoseVolumeIsGoneMayHaveBeenInitiatedThere() {
    Expect.refuses(
        Scene.emptyPods(1, 3)
            .record(new PersistedState.Initiating("1", "mongo-0", "old", List.of("old-claim"))),
        "setkeeper.io/start-afresh");
  }

  @Test
  void anEmptyMongodOfAnInitiatedSetWaitsToBeAdded() {
    Expect.waits(Scene.emptyPods(2, 3).silent(1).highestId(2), "Waiting to be added");
  }

  @Test
  void aSetThatEveryVolumeForgotIsNotInitiatedAgain() {
    Expect.refuses(Scene.emptyPods(3, 3).highestId(2), "every volume is empty now");
  }

  @Test
  void anUnreadableRecordIsNoMissingRecord() {
    Expect.waits(
        Scene.emptyPods(1, 3).ownLease().record(new PersistedState.Unknown("forbidden")),
        "the state ConfigMap can't be read: forbidden");
  }

  @Test
  void aTerminatingPodDoesNotInitiate() {
    Expect.waits(Scene.emptyPods(1, 3).terminating(0).ownLease(), "this pod is terminating");
  }

  @Test
  void aStatefulSetAtZeroFormsNoSet() {
    Expect.waits(Scene.emptyPods(1, 0).ownLease(), "being deleted or scaled to 0");
  }

  @Test
  void aPodThatTheApiServerDoesNotShowYetWaits() {
    Expect.waits(Scene.emptyPods(1, 3).withoutPod(0).ownLease(), "does not show this pod yet");
  }

  @Test
  void aPodThatIsWishedAsAnArbiterIsAddedAsOneLater() {
    var initiate =
        Expect.action(
            Scene.emptyPods(3, 3).record(BY_MONGO_0).annotations(Asked.arbiter(2)),
            Action.Initiate.class);
    assertThat(initiate.config().members()).extracting(Member::id).containsExactly(0, 1);
  }

  @Test
  void aPodThatTerminatesDoesNotContinueWithItsStateConfigMap() {
    Expect.waits(
        Scene.emptyPods(1, 3).record(BY_MONGO_0).terminating(0), "this pod is terminating");
  }

  @Test
  void dataOfAPodInASetThatExistsIsNotToBeInitiatedByHand() {
    Expect.refuses(
        Scene.wholeSetOf(3).self(2).mongod(2, Scene.withData()), "save it, empty the volume");
  }

  @Test
  void aPvcThatHidesTheLastConfigIsNamedWhereEverythingElseIsEmpty() {
    Expect.waits(
        Scene.emptyPods(2, 2).pvc(2).highestId(2),
        "the pod of PVC data-mongo-2 does not exist yet");
  }

  // A person orders a new set.

  @Test
  void anOrderThatNamesTheLostSetBeginsAfresh() {
    var write =
        Expect.action(
            Scene.emptyPods(3, 3)
                .highestId(2)
                .ownLease()
                .annotations(Asked.startAfresh(Scene.SET_ID)),
            Action.WriteRecord.class);
    assertThat(write.to()).isInstanceOf(PersistedState.Initiating.class);
  }

  @Test
  void anOrderThatNamesAnotherSetDoesNot() {
    Expect.refuses(
        Scene.emptyPods(3, 3).highestId(2).ownLease().annotations(Asked.startAfresh("another")),
        "every volume is empty now");
  }

  @Test
  void anOrderDoesNotBeginAfreshWhileAVolumeMayHoldTheSet() {
    Expect.waits(
        Scene.emptyPods(3, 3)
            .silent(2)
            .highestId(2)
            .ownLease()
            .annotations(Asked.startAfresh(Scene.SET_ID)),
        "Waiting to be added");
  }

  @Test
  void anOrderThatNamesTheLostInitiationBeginsAfresh() {
    PersistedState lost =
        new PersistedState.Initiating("1", "mongo-0", "old", List.of("old-claim"));
    var write =
        Expect.action(
            Scene.emptyPods(1, 3).record(lost).ownLease().annotations(Asked.startAfresh("old")),
            Action.WriteRecord.class);
    assertThat(write.from()).isEqualTo(lost);
  }

  @Test
  void aPvcWithoutAPodThatWasSeenOnceIsLookedAtAgain() {
    Expect.looksAgain(Scene.emptyPods(1, 3).pvc(2).ownLease().cached());
  }

  @Test
  void aLeaseThatCouldNotBeReadOnceIsLookedAtAgain() {
    Expect.looksAgain(Scene.emptyPods(1, 3).lease(new LeaseView.Unknown("no answer")).cached());
  }

  @Test
  void aPodThatBeganAndIsNoMoreIsGivenUpByOrderOnly() {
    PersistedState gone =
        new PersistedState.Initiating("1", "mongo-9", "uid-of-9", List.of("claim-0"));
    Expect.waits(
        Scene.emptyPods(1, 1).record(gone).ownLease(), "setkeeper.io/start-afresh=uid-of-9");
    Expect.action(
        Scene.emptyPods(1, 1).record(gone).ownLease().annotations(Asked.startAfresh("uid-of-9")),
        Action.WriteRecord.class);
  }
}
