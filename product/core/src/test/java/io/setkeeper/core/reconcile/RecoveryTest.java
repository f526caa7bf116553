package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecoveryTest {
  private static final String ORDER = "mongo-2@1/5 without mongo-0,mongo-1";

  /** mongo-0 and mongo-1 are lost. The snapshot is from the sidecar of mongo-2. */
  private static Scene survivor() {
    return Scene.wholeSetOf(3).self(2).down(0).down(1).withoutPod(0).withoutPod(1);
  }

  /**
   * A state with these requests. All of them are for config version 5, so the forced config has
   * version 1000005 or higher.
   */
  private static PersistedState.Initiated noting(int highestId, String... orders) {
    return new PersistedState.Initiated("7", Scene.SET_ID, highestId)
        .withOrders(Stream.of(orders).map(order -> order + "; configs from 1000005").toList())
        .withOldestVersion(5);
  }

  private static Scene ordered() {
    return survivor().annotations(Asked.recoverFrom(ORDER));
  }

  @Test
  void withoutAnOrderNothingIsForced() {
    Expect.waits(survivor(), "1 of 3 voters can be reached");
  }

  @Test
  void theOrderIsNotedFirst() {
    var write = Expect.action(ordered(), Action.WriteRecord.class);
    assertThat(write.to()).isEqualTo(noting(2, ORDER));
  }

  @Test
  void anOrderThatIsNotedIsCarriedOut() {
    var force = Expect.action(ordered().record(noting(2, ORDER)), Action.ForceReconfig.class);
    assertThat(force.to().members()).containsExactly(Member.voter(2, Scene.host(2)));
  }

  @Test
  void theForcedConfigHasAHigherVersionThanAnyBeforeIt() {
    var earlier = noting(2, "mongo-1@1/4 without mongo-0");
    var write = Expect.action(ordered().record(earlier), Action.WriteRecord.class);
    var force = Expect.action(ordered().record(write.to()), Action.ForceReconfig.class);
    assertThat(force.to().version().version()).isGreaterThan(1_900_000);
  }

  @Test
  void anOrderThatWasTakenBackBeforeItWasCarriedOutCountsNoMore() {
    var write = Expect.action(survivor().record(noting(2, ORDER)), Action.WriteRecord.class);
    assertThat(write.to()).isEqualTo(noting(2));
  }

  @Test
  void aWithdrawnRequestStaysRecordedWhileTheSurvivorIsStalled() {
    Snapshot withdrawn = survivor().record(noting(2, ORDER)).snapshot();
    var stall = Optional.of(new MemberCondition(MemberCondition.Kind.DISK_STALLED, Scene.NOW));
    Snapshot stalled =
        withdrawn.withPods(withdrawn.pods().stream().map(it -> it.withCondition(stall)).toList());

    assertThat(Reconciler.decide(stalled, Policy.of("rs0"), Scene.NOW))
        .isInstanceOf(Decision.Wait.class);
  }

  @Test
  void anOrderThatDoesNotFitAnyMoreCountsNoMore() {
    Scene allAreBack = Scene.wholeSetOf(3).self(2).sees(0, MemberState.SECONDARY, Scene.HEAD);
    var write =
        Expect.action(
            allAreBack.record(noting(2, ORDER)).annotations(Asked.recoverFrom(ORDER)),
            Action.WriteRecord.class);
    assertThat(write.to()).isEqualTo(noting(2));
  }

  @Test
  void itSaysWhichPvcsToDeleteSoThatTheOldConfigDoesNotComeBack() {
    Decision decision = ordered().record(noting(2, ORDER)).decision();
    assertThat(decision.reason().why())
        .endsWith("kubectl delete -n default --wait=false pvc data-mongo-0 data-mongo-1");
  }

  @Test
  void anOrderForAnotherConfigIsNoOrder() {
    Expect.waits(
        survivor().annotations(Asked.recoverFrom("mongo-2@1/4 without mongo-0,mongo-1")),
        "Waiting for a majority");
  }

  @Test
  void anOrderForAnotherSurvivorIsNotCarriedOutHere() {
    Expect.waits(
        survivor().annotations(Asked.recoverFrom("mongo-1@1/5 without mongo-0,mongo-2")),
        "Waiting for a majority");
  }

  @Test
  void nothingIsForcedOnAStaleRead() {
    Expect.looksAgain(ordered().cached());
  }

  @Test
  void nothingIsForcedWhereTheRecordCantBeRead() {
    Expect.waits(ordered().record(new PersistedState.Unknown("forbidden")), "forbidden");
  }

  @Test
  void nothingIsForcedWhereTheRecordNamesAnotherSet() {
    Expect.refuses(
        ordered().record(new PersistedState.Initiated("7", "000000000000000000000000", 2)),
        "the state ConfigMap names set 000000000000000000000000");
  }

  @Test
  void nothingIsForcedWhereAMajorityAnswers() {
    Expect.refuses(
        Scene.wholeSetOf(3)
            .self(2)
            .down(0)
            .withoutPod(0)
            .ranInTerm(1)
            .annotations(Asked.recoverFrom("mongo-2@1/5 without mongo-0")),
        "2 of 3 voters answer");
  }

  @Test
  void nothingIsForcedWhereSomebodyIsPrimary() {
    Expect.refuses(
        Scene.wholeSetOf(3).self(2).annotations(Asked.recoverFrom(ORDER)), "mongo-0 is primary");
  }

  @Test
  void whoRunsIsNotGivenUp() {
    Expect.refuses(
        Scene.wholeSetOf(3)
            .self(2)
            .down(0)
            .down(1)
            .silent(0)
            .silent(1)
            .annotations(Asked.recoverFrom(ORDER)),
        "mongo-0 is given up but still runs");
  }

  @Test
  void whoRunsWithAnEmptyVolumeMayBeGivenUp() {
    Scene scene = Scene.wholeSetOf(3).self(2).down(0).down(1).empty(0).empty(1);
    Expect.action(scene.annotations(Asked.recoverFrom(ORDER)), Action.WriteRecord.class);
  }

  @Test
  void aPodWhoseContainerDoesNotRunMayBeGivenUp() {
    Scene scene = Scene.wholeSetOf(3).self(2).down(0).down(1).silent(0).silent(1);
    Expect.action(
        scene.stopped(0).stopped(1).annotations(Asked.recoverFrom(ORDER)),
        Action.WriteRecord.class);
  }

  @Test
  void whoIsSilentMustBeGivenUpToo() {
    Expect.refuses(
        survivor().annotations(Asked.recoverFrom("mongo-2@1/5 without mongo-0")), "mongo-1");
  }

  @Test
  void theSurvivorIsNotGivenUp() {
    Expect.refuses(
        survivor().annotations(Asked.recoverFrom("mongo-2@1/5 without mongo-0,mongo-1,mongo-2")),
        "gives up the survivor itself");
  }

  @Test
  void aFresherMemberIsTheBetterSurvivor() {
    Scene scene = Scene.wholeSetOf(5).self(4).sees(4, MemberState.SECONDARY, new OpTime(1, 999, 1));
    for (int lost = 0; lost < 3; lost++) {
      scene.down(lost).withoutPod(lost);
    }
    Expect.refuses(
        scene.annotations(Asked.recoverFrom("mongo-4@1/5 without mongo-0,mongo-1,mongo-2")),
        "mongo-3 has more data than the survivor");
  }

  @Test
  void aHiddenSurvivorIsShownSoThatItMayHavePriority() {
    Member hidden = new Member(2, Scene.host(2), 0, 0, true, 0, false, false, Map.of());
    Scene scene = Scene.wholeSetOf(2).pod(2).member(hidden).self(2).replicas(3);
    scene.down(0).down(1).withoutPod(0).withoutPod(1).record(noting(2, ORDER));
    var force =
        Expect.action(scene.annotations(Asked.recoverFrom(ORDER)), Action.ForceReconfig.class);
    assertThat(force.to().members()).containsExactly(Member.voter(2, Scene.host(2)));
  }

  @Test
  void anOrderThatIsRefusedKeepsNobodyFromStanding() {
    Expect.action(
        Scene.wholeSetOf(3)
            .self(1)
            .sawPrimary(0, 1)
            .down(0)
            .refuses(0)
            .annotations(Asked.recoverFrom("mongo-1@1/5 without mongo-0")),
        Action.StepUp.class);
  }

  // Every pod has a new IP, so no pod is a member any more.

  private static final String BY_ADDRESS = "mongo-0@1/5 without 10.0.0.7:27017,10.0.0.8:27017";

  private static Mongod namedByAddress() {
    List<Member> members =
        List.of(
            Member.voter(0, HostPort.parse("10.0.0.7:27017")),
            Member.voter(1, HostPort.parse("10.0.0.8:27017")));
    return new Mongod.Removed(
        Optional.of(
            new ReplicaSetConfig(
                "rs0", new ConfigVersion(1, 5), members, Optional.of(Scene.SET_ID))),
        Scene.HEAD);
  }

  private static Scene allAddressesNew() {
    Scene scene = new Scene().replicas(2).pod(0).pod(1).mongod(0, namedByAddress());
    return scene.mongod(1, namedByAddress()).record(noting(5));
  }

  @Test
  void aSetWhoseAddressesAreAllNewIsRefusedWithTheOrderThatFixesIt() {
    Expect.refuses(allAddressesNew(), BY_ADDRESS);
  }

  @Test
  void byOrderItsSurvivorComesInUnderAnIdThatWasNeverUsed() {
    var force =
        Expect.action(
            allAddressesNew()
                .record(noting(5, BY_ADDRESS))
                .annotations(Asked.recoverFrom(BY_ADDRESS)),
            Action.ForceReconfig.class);
    assertThat(force.to().members()).containsExactly(Member.voter(6, Scene.host(0)));
  }

  @Test
  void aPodThatIsSilentThenMayHaveMore() {
    Expect.refuses(
        allAddressesNew().silent(1).annotations(Asked.recoverFrom(BY_ADDRESS)),
        "mongo-1 does not answer and is not given up");
  }

  // The set is named by IPs, and some pods still have theirs.

  private static final String WITHOUT_MOVED =
      "mongo-3@1/5 without 10.0.0.0:27017,10.0.0.1:27017,10.0.0.2:27017";

  private static Scene threeOfFiveMoved(String order) {
    Scene scene = new Scene().self(3).replicas(5).record(noting(4));
    for (int i = 0; i < 5; i++) {
      scene.pod(i).member(Member.voter(i, HostPort.parse("10.0.0." + i + ":27017")));
    }
    scene.down(0).down(1).down(2).withoutPod(0).withoutPod(1).withoutPod(2);
    return scene.answersAs(3, 3).answersAs(4, 4).annotations(Asked.recoverFrom(order));
  }

  @Test
  void aMemberUnderItsAddressAnswersByItsOwnWord() {
    var force =
        Expect.action(
            threeOfFiveMoved(WITHOUT_MOVED).record(noting(4, WITHOUT_MOVED)),
            Action.ForceReconfig.class);
    assertThat(force.to().members()).extracting(Member::id).containsExactly(3, 4);
  }

  @Test
  void aMemberUnderItsAddressThatRunsIsNotGivenUp() {
    Expect.refuses(
        threeOfFiveMoved(WITHOUT_MOVED + ",10.0.0.4:27017"), "mongo-4 is given up but still runs");
  }

  // The only pod with data got a new IP, and the member that was being added has no data yet.

  private static final String WITHOUT_OLD_ADDRESS = "mongo-0@1/5 without 10.0.0.7:27017";

  private static Scene movedWhileOneWasAdded(Member newcomer) {
    Member moved = Member.voter(0, HostPort.parse("10.0.0.7:27017"));
    ReplicaSetConfig config =
        new ReplicaSetConfig(
            "rs0", new ConfigVersion(1, 5), List.of(moved, newcomer), Optional.of(Scene.SET_ID));
    return new Scene()
        .replicas(2)
        .pod(0)
        .pod(1)
        .member(moved)
        .member(newcomer)
        .down(0)
        .sees(newcomer.id(), MemberState.STARTUP2, OpTime.NONE)
        .mongod(0, new Mongod.Removed(Optional.of(config), Scene.HEAD))
        .record(noting(1));
  }

  private static Action.ForceReconfig forced(Scene moved) {
    return Expect.action(
        moved
            .record(noting(1, WITHOUT_OLD_ADDRESS))
            .annotations(Asked.recoverFrom(WITHOUT_OLD_ADDRESS)),
        Action.ForceReconfig.class);
  }

  @Test
  void aMemberThatHasNothingIsNoHope() {
    Expect.refuses(
        movedWhileOneWasAdded(Member.newcomer(1, Scene.host(1))), WITHOUT_OLD_ADDRESS + "'");
  }

  @Test
  void aMemberThatHasNothingStaysAndWaitsForData() {
    Member newcomer = Member.newcomer(1, Scene.host(1));
    var force = forced(movedWhileOneWasAdded(newcomer));
    assertThat(force.to().members()).containsExactly(newcomer, Member.voter(2, Scene.host(0)));
  }

  @Test
  void aVoterThatHasNothingHasNoVoteInTheForcedConfig() {
    Member wiped = Member.voter(1, Scene.host(1));
    var force = forced(movedWhileOneWasAdded(wiped));
    assertThat(force.to().voters()).containsExactly(Member.voter(2, Scene.host(0)));
  }

  @Test
  void aSurvivorThatIsScaledDownIsNone() {
    Expect.refuses(ordered().replicas(2), "scale up first");
  }

  @Test
  void aSurvivorThatIsTerminatingIsNone() {
    Expect.refuses(ordered().terminating(2), "its pod is terminating");
  }

  @Test
  void anArbiterThatNobodyCanLogInToIsNotSilent() {
    Scene scene = Scene.wholeSetOf(4).arbiter(4).silent(4).highestId(4).self(3);
    for (int lost = 0; lost < 3; lost++) {
      scene.down(lost).withoutPod(lost);
    }
    Expect.action(
        scene.annotations(Asked.recoverFrom("mongo-3@1/5 without mongo-0,mongo-1,mongo-2")),
        Action.WriteRecord.class);
  }

  @Test
  void anArbiterThatNobodyCanLogInToCountsForAMajority() {
    Scene scene =
        Scene.wholeSetOf(2).arbiter(2).silent(2).highestId(2).self(1).down(0).withoutPod(0);
    Expect.refuses(
        scene.annotations(Asked.recoverFrom("mongo-1@1/5 without mongo-0")),
        "MongoDB elects a primary by itself");
  }

  private static Scene withStandbyAt(OpTime applied) {
    return survivor()
        .member(SiteRole.STANDBY.assign(Member.newcomer(3, HostPort.parse("dr:1"))))
        .sees(3, MemberState.SECONDARY, applied);
  }

  @Test
  void theActiveSiteKeepsItsStandbyAndItsTerm() {
    var force =
        Expect.action(
            withStandbyAt(Scene.HEAD)
                .annotations(Asked.recoverFrom(ORDER))
                .record(noting(3, ORDER)),
            Action.ForceReconfig.class);

    assertThat(force.to().members()).map(Member::id).containsExactly(2, 3);
    assertThat(force.term()).isZero();
  }

  @Test
  void aStandbyWithMoreDataCantBeGivenUp() {
    Expect.refuses(
        withStandbyAt(new OpTime(1, Scene.HEAD.seconds() + 1, 1))
            .annotations(Asked.recoverFrom(ORDER + ",dr:1")),
        "dr:1 of the standby has more data");
  }
}
