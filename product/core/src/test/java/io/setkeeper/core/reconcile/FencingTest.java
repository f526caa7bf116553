package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.loop.RequeuePolicy;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.FailoverSettings;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FencingTest {
  private static final StatefulSetView API_UNAVAILABLE =
      new StatefulSetView.Unknown("no answer in time");

  /** The set continued with mongo-0 alone, in a config with version 1000005 or higher. */
  private static PersistedState recoveredFromMongo0() {
    return recovered("mongo-0@1/5 without mongo-1,mongo-2; configs from 1000005");
  }

  private static PersistedState recovered(String order) {
    return recorded(1_000_005, order);
  }

  private static PersistedState recorded(long newestConfig, String... orders) {
    return new PersistedState.Initiated("7", Scene.SET_ID, 2)
        .withOrders(List.of(orders))
        .withOldestVersion(newestConfig);
  }

  /**
   * mongo-1 and mongo-2 are back with the config from before the recovery, and can't reach mongo-0.
   */
  private static Scene returned() {
    return Scene.wholeSetOf(3).self(1).down(0).silent(0).record(recoveredFromMongo0());
  }

  /** The old config is forced, and only the survivor can be elected in it. */
  private static void isFenced(Scene scene) {
    Action.ForceReconfig force = Expect.action(scene, Action.ForceReconfig.class);
    assertThat(force.isFence()).isTrue();
    ReplicaSetConfig config = force.to();
    assertThat(config.members()).extracting(Member::id).containsExactly(0, 1, 2);
    assertThat(config.members()).extracting(Member::priority).containsExactly(1.0, 0.0, 0.0);
  }

  @Test
  void membersThatWereGivenUpElectNobodyWhenTheyComeBack() {
    isFenced(returned());
  }

  @Test
  void aMemberThatWasKeptAndHasNotHeardOfTheNewConfigIsNotElectedEither() {
    isFenced(
        returned().record(recovered("mongo-0@1/5 without mongo-2; configs from 1000005")).down(2));
  }

  /** MongoDB refuses a config without an electable member. */
  @Test
  void aSurvivorThatWasHiddenCanBeElectedInTheOldConfig() {
    Member hidden = new Member(0, Scene.host(0), 1, 0, true, 0, false, false, Map.of());
    Scene scene = new Scene().replicas(3).self(1);
    scene.pod(0).member(hidden).pod(1).member(Member.voter(1, Scene.host(1)));
    scene.pod(2).member(Member.voter(2, Scene.host(2)));
    isFenced(scene.down(0).silent(0).record(recoveredFromMongo0()));
  }

  /** The forced config could reach the survivor, and the request would no longer fit. */
  @Test
  void theirOldConfigIsNotTouchedBeforeTheNewOneIsInForce() {
    String begun = "mongo-0@1/5 without mongo-1,mongo-2; configs from 1000005";
    Expect.action(returned().record(recorded(5, begun)), Action.Freeze.class);
  }

  @Test
  void aPauseOrAMissingStatefulSetDoesNotEndThat() {
    isFenced(returned().annotations(Asked.pause()));
    isFenced(returned().statefulSet(new StatefulSetView.Absent()));
    isFenced(returned().statefulSet(API_UNAVAILABLE));
  }

  @Test
  void whoIsPrimaryUnderTheOldConfigIsNotElectableAnyMore() {
    isFenced(returned().sees(1, MemberState.PRIMARY, Scene.HEAD));
  }

  @Test
  void whereTheOldConfigDoesNotNameTheSurvivorTheMemberIsFrozen() {
    Scene moved =
        returned().record(recovered("mongo-7@1/5 without mongo-1,mongo-2; configs from 1000005"));
    assertThat(Expect.action(moved, Action.Freeze.class).period())
        .isEqualTo(Duration.ofSeconds(60));
    Expect.waits(moved.frozenFor(Duration.ofSeconds(58)), "the set continued without");
    Expect.action(moved.frozenFor(Duration.ofSeconds(50)), Action.Freeze.class);
  }

  @Test
  void theSurvivorIsNotHeldBeforeItsConfigIsForced() {
    Scene survivor = Scene.wholeSetOf(3).self(0).down(1).down(2).record(recoveredFromMongo0());
    assertThat(survivor.decision().reason().rule()).isNotEqualTo(Fencing.RULE);
  }

  @Test
  void anOrderInTheRecordsFirstFormatHoldsNobody() {
    Scene old = returned().record(recorded(0, "mongo-0@1/5 without mongo-1,mongo-2"));
    assertThat(old.decision().reason().rule()).isNotEqualTo(Fencing.RULE);
  }

  // A volume comes back, without a recovery.

  /** The set was scaled to mongo-0. mongo-1 has its old volume, and mongo-2 has a new one. */
  private static Scene scaledBack() {
    return Scene.wholeSetOf(3).self(1).down(0).silent(0).record(recorded(7));
  }

  @Test
  void aMemberWithAnOldConfigElectsNobodyTogetherWithEmptyOnes() {
    Expect.action(scaledBack(), Action.Freeze.class);
    Expect.waits(scaledBack().frozenFor(Duration.ofSeconds(58)), "the set has had version 7");
  }

  /** A restart ends the freeze, and the sidecar may not see it. */
  @ParameterizedTest
  @ValueSource(ints = {3, 4, 7, 10})
  void aFreezeIsRenewedBeforeARestartedMongodCanRunForElection(int seconds) {
    Duration timeout = Duration.ofSeconds(seconds);
    Scene scene = scaledBack().failover(FailoverSettings.MONGODB.waiting(timeout));
    Duration period = Expect.action(scene, Action.Freeze.class).period();

    Expect.action(scene.frozenFor(period.minus(timeout.dividedBy(2))), Action.Freeze.class);

    Reconciliation waits =
        new Reconciliation(
            scene.frozenFor(period).snapshot(),
            scene.decision(),
            Optional.empty(),
            SidecarMemory.NONE);
    RequeuePolicy hourly = new RequeuePolicy(Duration.ofHours(1));
    hourly.after(waits, Scene.NOW);
    assertThat(hourly.after(waits, Scene.NOW.plusSeconds(36_000)))
        .isPositive()
        .isLessThan(timeout.dividedBy(2));
  }

  @Test
  void aMemberThatHasAPrimaryIsOnlySlowToLearnOfTheNewConfig() {
    Scene slow = Scene.wholeSetOf(3).self(1).record(recorded(7));
    assertThat(slow.decision().reason().rule()).isNotEqualTo(Fencing.RULE);
  }

  /**
   * The members with the newer config lost their volumes. Without a correction, no member could
   * ever be elected again.
   */
  @Test
  void aNewerConfigThatNoPodHasAnyMoreIsGivenUp() {
    Scene lost = Scene.wholeSetOf(3).self(1).sees(0, MemberState.SECONDARY, Scene.HEAD);
    lost.record(recorded(7));
    var write = Expect.action(lost, Action.WriteRecord.class);
    assertThat(write.to()).isEqualTo(recorded(5));
    Expect.action(lost.silent(2), Action.Freeze.class);
  }

  @Test
  void aPodThatWasRemovedLongAgoDoesNotKeepALostConfigInTheRecord() {
    assertThat(Expect.action(lostBeside(removedBy(3)), Action.WriteRecord.class).to())
        .isEqualTo(recorded(5));
    Expect.action(lostBeside(removedBy(7)), Action.Freeze.class);
    Expect.action(lostBeside(Optional.empty()), Action.Freeze.class);
  }

  @Test
  void aRemovedMemberWithALaterWriteKeepsTheSetWaiting() {
    Mongod ahead =
        new Mongod.Removed(
            removedBy(3), new OpTime(Scene.HEAD.term(), Scene.HEAD.seconds() + 1, 1));
    Expect.action(lostBeside(removedBy(3)).mongod(3, ahead), Action.Freeze.class);
  }

  /** Version 7 is lost, unless it is the config of the removed mongo-3. */
  private static Scene lostBeside(Optional<ReplicaSetConfig> ofMongo3) {
    return Scene.wholeSetOf(3)
        .self(1)
        .sees(0, MemberState.SECONDARY, Scene.HEAD)
        .replicas(4)
        .pod(3)
        .mongod(3, new Mongod.Removed(ofMongo3, Scene.HEAD))
        .record(recorded(7));
  }

  private static Optional<ReplicaSetConfig> removedBy(int version) {
    ReplicaSetConfig config = Scene.wholeSetOf(3).config();
    return Optional.of(
        new ReplicaSetConfig(
            "rs0",
            new ConfigVersion(config.version().term(), version),
            config.members(),
            config.replicaSetId()));
  }

  @Test
  void whoIsElectedUnderAnOldConfigStepsDown() {
    Expect.action(scaledBack().sees(1, MemberState.PRIMARY, Scene.HEAD), Action.Freeze.class);
  }

  // It is not known whether there was a request.

  private static Scene withoutPrimary() {
    return Scene.wholeSetOf(3).self(1).sees(0, MemberState.SECONDARY, Scene.HEAD).ordersUnknown();
  }

  @Test
  void aKeeperThatStartsReadsTheRecordBeforeItsMemberIsElected() {
    Expect.looksAgain(withoutPrimary().cached());
  }

  @Test
  void whereTheApiServerDoesNotAnswerTheMemberIsHeldAfterAMoment() {
    Expect.waits(withoutPrimary().unreadFor(Duration.ofMillis(500)), "no answer in time");
    Expect.action(withoutPrimary().unreadFor(Duration.ofSeconds(2)), Action.Freeze.class);
  }

  /** mongod may run for election as soon as the others are back. */
  @Test
  void soItIsBeforeTheMemberSeesAMajority() {
    Scene lonely = withoutPrimary().down(0).down(2).unreadFor(Duration.ofSeconds(2));
    Expect.action(lonely, Action.Freeze.class);
  }

  @Test
  void soItIsWhereTheRecordAloneCantBeRead() {
    Expect.action(withoutPrimary().record(new PersistedState.Unknown("403")), Action.Freeze.class);
  }

  @Test
  void aSetThatKeptItsMajorityElectsWithoutTheApiServer() {
    Scene failover =
        Scene.wholeSetOf(3)
            .self(1)
            .down(0)
            .statefulSet(API_UNAVAILABLE)
            .noneFor(Duration.ofSeconds(30));
    Expect.waits(failover, "no answer in time");
  }

  @Test
  void aMemberIsLetGoWhenNothingHasReplacedItsConfig() {
    Scene frozen =
        Scene.wholeSetOf(3)
            .self(1)
            .sees(0, MemberState.SECONDARY, Scene.HEAD)
            .frozenFor(Duration.ofSeconds(30));
    assertThat(Expect.action(frozen, Action.Freeze.class).period()).isEqualTo(Duration.ZERO);
  }

  /**
   * It may have a majority again a moment later, and be elected before its sidecar takes a
   * snapshot.
   */
  @Test
  void aMemberThatSeesNoMajorityIsNotLetGoBeforeTheRecordIsRead() {
    Scene frozen =
        withoutPrimary()
            .down(0)
            .down(2)
            .unreadFor(Duration.ofSeconds(30))
            .frozenFor(Duration.ofSeconds(30));
    assertThat(Expect.action(frozen, Action.Freeze.class).period()).isPositive();
  }
}
