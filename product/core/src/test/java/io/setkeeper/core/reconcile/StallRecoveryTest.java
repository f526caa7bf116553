package io.setkeeper.core.reconcile;

import static io.setkeeper.core.reconcile.Scene.HEAD;
import static io.setkeeper.core.reconcile.Scene.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.loop.Readiness;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.stall.DiskFailovers;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.stall.MemberCondition.Kind;
import io.setkeeper.core.stall.StallTimeout;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StallRecoveryTest {
  private static final HostPort OUTSIDE = new HostPort("db.example.org", 27017);
  private static final OpTime BEHIND = new OpTime(1, 999, 1);
  private static final Duration FAST = Duration.ofMillis(2);

  private final Map<String, MemberCondition> conditions = new HashMap<>();
  private final Map<String, Duration> syncs =
      new HashMap<>(Map.of("mongo-0", FAST, "mongo-1", FAST, "mongo-2", FAST));
  private Scene scene = Scene.wholeSetOf(3);
  private SidecarMemory memory = scene.snapshot().memory();
  private Instant now = NOW;
  private boolean losesData;
  private boolean hasProbe = true;
  private DiskFailovers published = DiskFailovers.NONE;

  @Test
  void aStalledPrimaryIsReplacedAndThenRestartedOnce() {
    has(0, Kind.DISK_STALLED);
    assertThat(action()).contains(new Action.FailOver("mongo-1"));

    scene.sees(1, MemberState.PRIMARY, HEAD);
    assertThat(action()).containsInstanceOf(Action.RestartMongod.class);
    assertThat(pass().reason().what()).isEqualTo("Waiting for the mongod of mongo-0 to exit");
  }

  @Test
  void theMostUpToDateSecondaryIsAskedFirstAndTheOtherAfterALostElection() {
    has(0, Kind.DISK_STALLED);
    scene.sees(1, MemberState.SECONDARY, BEHIND);

    assertThat(action()).contains(new Action.FailOver("mongo-2"));
    assertThat(action()).contains(new Action.FailOver("mongo-1"));
  }

  @Test
  void nothingIsDoneUnlessAMajorityHasMadeATestWriteDurable() {
    has(0, Kind.DISK_STALLED);
    syncs.remove("mongo-2");

    assertThat(pass().reason().what()).isEqualTo("Waiting for a working majority without mongo-0");
  }

  @Test
  void aLaggingTerminatingOrSilentVoterIsNotPartOfThatMajority() {
    has(0, Kind.DISK_STALLED);
    for (Scene without :
        new Scene[] {
          Scene.wholeSetOf(3).sees(2, MemberState.SECONDARY, new OpTime(1, 900, 1)),
          Scene.wholeSetOf(3).sees(2, MemberState.STARTUP2, HEAD),
          Scene.wholeSetOf(3).terminating(2),
          Scene.wholeSetOf(3).silent(2),
          Scene.wholeSetOf(2)
        }) {
      scene = without;
      now = now.plusSeconds(60);
      assertThat(action()).isEmpty();
    }
  }

  @Test
  void secondariesThatAllLagDoNotReplaceAPrimaryThatIsSilentToItsSidecar() {
    OpTime old = new OpTime(1, 400, 1);
    scene.silent(0).sees(1, MemberState.SECONDARY, old).sees(2, MemberState.SECONDARY, old);
    has(0, Kind.DISK_STALLED);

    assertThat(action()).isEmpty();
  }

  @Test
  void anArbiterCountsForARestartButNotForAnElectionAgainstAPrimaryThatAnswers() {
    scene = Scene.wholeSetOf(2).replicas(3).arbiter(2).highestId(2);
    has(0, Kind.DISK_STALLED);
    assertThat(action()).isEmpty();

    scene.sees(1, MemberState.PRIMARY, HEAD);
    assertThat(action()).containsInstanceOf(Action.RestartMongod.class);
  }

  @Test
  void whenSharedStorageReturnsTheLastDiskGetsTheFullTimeoutAgain() {
    has(0, Kind.DISK_STALLED);
    has(1, Kind.DISK_STALLED);
    has(2, Kind.DISK_STALLED);
    assertThat(action()).isEmpty();

    conditions.keySet().retainAll(Set.of("mongo-0"));
    now = now.plusSeconds(9);
    assertThat(action()).isEmpty();
    now = now.plusSeconds(1);
    assertThat(action()).containsInstanceOf(Action.FailOver.class);
  }

  @Test
  void aPausedSetAndOneWithTheTimeoutOffAreNeitherTestedNorChanged() {
    has(0, Kind.DISK_STALLED);
    for (AnnotationSpec annotations :
        new AnnotationSpec[] {
          AnnotationSpec.NONE.withPaused(true),
          AnnotationSpec.NONE.withStallTimeout(StallTimeout.OFF)
        }) {
      scene.annotations(annotations);
      assertThat(action()).isEmpty();
      assertThat(StallRecovery.podsToTest(snapshot())).isEmpty();
    }
  }

  @Test
  void aSaturatedPrimaryIsOnlyReportedEvenIfTheOthersAreFast() {
    has(0, Kind.DISK_SATURATED);
    syncs.put("mongo-0", Duration.ofSeconds(1));
    now = NOW.plusSeconds(600);

    assertThat(pass()).isInstanceOf(Decision.Converged.class);
    assertThat(objection()).isEmpty();
  }

  @Test
  void aFailoverIsRecordedOnceAndDoesNotLimitItsOwnNextElection() {
    published = failoversAgo(600);
    has(0, Kind.DISK_STALLED);

    for (int election = 0; election < 3; election++) {
      now = now.plusSeconds(5);
      assertThat(action()).containsInstanceOf(Action.FailOver.class);
    }
    assertThat(memory.stalls().failovers()).isEqualTo(failoversAgo(600, -5));
  }

  @Test
  void afterTwoFailoversThatAnotherPodShowsAStallMustLastTwoMinutes() {
    published = failoversAgo(600, 300);
    pass();
    published = DiskFailovers.NONE;
    has(0, Kind.DISK_STALLED);

    now = NOW.plusSeconds(119);
    assertThat(pass().reason().why()).contains("twice within an hour");
    now = NOW.plusSeconds(120);
    assertThat(action()).containsInstanceOf(Action.FailOver.class);
  }

  @Test
  void aFailoverAnHourAgoOrFarAheadLimitsNothing() {
    published = failoversAgo(3600, 300, -7200);
    has(0, Kind.DISK_STALLED);

    assertThat(action()).containsInstanceOf(Action.FailOver.class);
    assertThat(memory.stalls().failovers()).isEqualTo(failoversAgo(300, 0));
  }

  @Test
  void afterTwoFailoversASlowPrimaryStaysUntilTheFirstIsAnHourAgo() {
    published = failoversAgo(600, 300);
    has(0, Kind.DISK_SLOW);
    syncs.put("mongo-0", Duration.ofMillis(200));

    now = NOW.plusSeconds(2999);
    assertThat(action()).isEmpty();
    now = NOW.plusSeconds(3000);
    assertThat(action()).contains(new Action.StepDown());
    assertThat(memory.stalls().failovers()).isEqualTo(failoversAgo(300, -3000));
  }

  private static DiskFailovers failoversAgo(long... seconds) {
    return new DiskFailovers(LongStream.of(seconds).mapToObj(NOW::minusSeconds).toList());
  }

  @Test
  void aLockedPrimaryIsOnlyReported() {
    has(0, Kind.LOCKED);

    assertThat(pass()).isInstanceOf(Decision.Wait.class);
    assertThat(pass().reason().why()).contains("fsyncLock");
    assertThat(objection()).isEmpty();
  }

  @Test
  void aStalledSecondaryIsRestartedAfterThirtySeconds() {
    scene.self(2);
    has(2, Kind.DISK_STALLED);

    now = NOW.plusSeconds(29);
    assertThat(action()).isEmpty();
    now = NOW.plusSeconds(30);
    assertThat(action()).containsInstanceOf(Action.RestartMongod.class);
  }

  @Test
  void aSilentMongodIsRestartedOnlyIfItsHeartbeatsFailToo() {
    scene.self(2).silent(2);
    has(2, Kind.NOT_RESPONDING);
    now = NOW.plusSeconds(30);
    assertThat(action()).isEmpty();

    scene.down(2);
    assertThat(action()).containsInstanceOf(Action.RestartMongod.class);
  }

  @Test
  void withoutTheRestartProbeTheSetStillFailsOver() {
    hasProbe = false;
    has(0, Kind.DISK_STALLED);
    assertThat(action()).containsInstanceOf(Action.FailOver.class);

    scene.sees(1, MemberState.PRIMARY, HEAD);
    assertThat(pass().reason().why()).contains("setkeeper modernize");
  }

  @Test
  void aMemberThatARestartWouldEraseIsReplacedAsPrimaryButNotRestarted() {
    losesData = true;
    has(0, Kind.DISK_STALLED);
    assertThat(action()).containsInstanceOf(Action.FailOver.class);

    scene.sees(1, MemberState.PRIMARY, HEAD);
    assertThat(action()).isEmpty();
    assertThat(pass().reason().why()).contains("mounted above the data directory");
  }

  @Test
  void aPrimaryThatWonByItselfStopsWaitingForTheOplogOfAMemberThatIsNotRestarted() {
    hasProbe = false;
    has(0, Kind.DISK_STALLED);
    scene.sees(1, MemberState.PRIMARY, BEHIND).sees(2, MemberState.SECONDARY, BEHIND);
    assertThat(action()).isEmpty();

    scene.catchingUp();
    assertThat(action()).contains(new Action.AbortCatchUp("mongo-1"));
    assertThat(memory.stalls().failovers()).isEqualTo(DiskFailovers.NONE);
  }

  @Test
  void aRestartThatIsDueComesBeforeTheAbortOfACatchUpUnlessThePodIsTerminating() {
    scene.self(2).catchingUp();
    scene.sees(0, MemberState.PRIMARY, BEHIND).sees(1, MemberState.SECONDARY, BEHIND);
    has(2, Kind.DISK_STALLED);
    assertThat(action()).contains(new Action.AbortCatchUp("mongo-0"));

    now = NOW.plusSeconds(30);
    assertThat(action()).containsInstanceOf(Action.RestartMongod.class);

    memory = scene.snapshot().memory();
    scene.terminating(2);
    assertThat(action()).contains(new Action.AbortCatchUp("mongo-0"));
  }

  @Test
  void aCatchUpContinuesWhileAWorkingMemberHasNewerWrites() {
    hasProbe = false;
    scene = Scene.wholeSetOf(5).catchingUp().sees(1, MemberState.PRIMARY, BEHIND);
    scene.sees(2, MemberState.SECONDARY, BEHIND).sees(3, MemberState.SECONDARY, BEHIND);
    syncs.putAll(Map.of("mongo-3", FAST, "mongo-4", FAST));
    has(0, Kind.DISK_STALLED);
    assertThat(action()).isEmpty();

    has(4, Kind.LOCKED);
    assertThat(action()).isEmpty();

    has(4, Kind.DISK_STALLED);
    assertThat(action()).contains(new Action.AbortCatchUp("mongo-1"));
  }

  @Test
  void aSlowPrimaryStepsDownAfterTwoMinutesIfTheOthersAreTenTimesAsFast() {
    has(0, Kind.DISK_SLOW);
    syncs.put("mongo-0", Duration.ofMillis(200));

    now = NOW.plusSeconds(119);
    assertThat(pass()).isInstanceOf(Decision.Converged.class);
    now = NOW.plusSeconds(120);
    assertThat(action()).contains(new Action.StepDown());
  }

  @Test
  void aSlowPrimaryRemovesItsScaledDownSuccessorsInsteadOfSteppingDown() {
    has(0, Kind.DISK_SLOW);
    syncs.put("mongo-0", Duration.ofMillis(200));
    scene.annotations(Asked.size(1));

    now = NOW.plusSeconds(120);
    assertThat(pass().reason().what()).isEqualTo("Removing mongo-2");
  }

  @Test
  void oneFastTestOfEquallySlowDisksIsNotEnough() {
    has(0, Kind.DISK_SLOW);
    syncs.replaceAll((_, _) -> Duration.ofMillis(200));
    now = NOW.plusSeconds(600);
    assertThat(pass()).isInstanceOf(Decision.Converged.class);

    syncs.putAll(Map.of("mongo-1", FAST, "mongo-2", FAST));
    now = now.plusSeconds(5);
    assertThat(action()).isEmpty();
  }

  @Test
  void aDiskThatBecameSlowWithTheElectionIsOverloaded() {
    scene.sees(0, MemberState.SECONDARY, HEAD).sees(1, MemberState.PRIMARY, HEAD);
    pass();
    scene = Scene.wholeSetOf(3);
    now = NOW.plusSeconds(1);
    pass();
    has(0, Kind.DISK_SLOW);
    syncs.put("mongo-0", Duration.ofMillis(200));

    now = NOW.plusSeconds(600);
    assertThat(action()).isEmpty();
  }

  @Test
  void aMemberWithAHigherPriorityIsFrozenForTenMinutesAfterItsStall() {
    recoverWithPriority();

    assertThat(action()).contains(new Action.Freeze(Duration.ofMinutes(1), now.plusSeconds(60)));
    assertThat(pass().reason().rule()).isEqualTo(StallRecovery.PROBATION);
    now = NOW.plusSeconds(599);
    assertThat(action()).contains(new Action.Freeze(Duration.ofMinutes(1), now.plusSeconds(60)));
    now = NOW.plusSeconds(600);
    assertThat(action()).contains(new Action.Freeze(Duration.ZERO, now));
    assertThat(action()).isEmpty();
  }

  @Test
  void thatMemberMayRunAtOnceWhenThePrimaryIsGone() {
    recoverWithPriority();
    pass();

    scene.down(1);
    assertThat(action()).contains(new Action.Freeze(Duration.ZERO, now));
  }

  static List<AnnotationSpec> demotionsOfThePrimary() {
    return List.of(Asked.size(1), Asked.votes(1, 0), Asked.priority(1, 0), Asked.hidden(1, true));
  }

  @ParameterizedTest
  @MethodSource("demotionsOfThePrimary")
  void thatMemberMayRunAtOnceWhenThePrimaryMustStepDown(AnnotationSpec demotion) {
    recoverWithPriority();
    pass();

    scene.annotations(demotion);
    assertThat(action()).contains(new Action.Freeze(Duration.ZERO, now));
  }

  @Test
  void thatMemberStaysFrozenIfItCouldNotStayPrimaryEither() {
    recoverWithPriority();
    scene.annotations(Asked.members(Map.of(0, Asked.priority(0), 1, Asked.priority(0))));

    assertThat(action()).contains(new Action.Freeze(Duration.ofMinutes(1), now.plusSeconds(60)));
  }

  @Test
  void thatMemberStaysFrozenWhenOnlyASecondaryIsScaledDown() {
    recoverWithPriority();
    scene.replicas(2);

    assertThat(action()).contains(new Action.Freeze(Duration.ofMinutes(1), now.plusSeconds(60)));
  }

  @Test
  void thatMemberMayTakeOverFromTheSourceOfAMigration() {
    recoverWithPriority();
    scene
        .member(Member.voter(3, OUTSIDE))
        .sees(1, MemberState.SECONDARY, HEAD)
        .sees(3, MemberState.PRIMARY, HEAD);
    assertThat(action()).contains(new Action.Freeze(Duration.ofMinutes(1), now.plusSeconds(60)));

    Join migration = new Join(Join.Phase.TAKE_OVER, List.of(), List.of(), Set.of());
    scene.record(new PersistedState.Initiated("1", Scene.SET_ID, 3).with(migration));
    assertThat(action()).contains(new Action.Freeze(Duration.ZERO, now));
  }

  @Test
  void thatMemberMayTakeOverFromAnotherSite() {
    recoverWithPriority();
    pass();

    scene
        .withRole(SiteRole.STANDBY)
        .member(SiteRole.ACTIVE.assign(Member.voter(3, OUTSIDE)))
        .sees(1, MemberState.SECONDARY, HEAD)
        .sees(3, MemberState.PRIMARY, HEAD);
    assertThat(action()).contains(new Action.Freeze(Duration.ZERO, now));
  }

  @Test
  void aStalledSecondaryIsNoSpareVoterAndIsNotReady() {
    has(2, Kind.DISK_STALLED);
    Mongod.InSet primary = (Mongod.InSet) snapshot().ownMongod();

    assertThat(Quorum.of(primary.config(), primary)).isEqualTo(new Quorum(3, 2));
    assertThat(pass().reason().toString()).contains("Waiting for mongo-2", "disk has stalled");
    scene.self(1).terminating(1);
    assertThat(PreStopCheck.answer(snapshot()))
        .isEqualTo(new PreStopCheck.Shut("without this member the set has no healthy majority"));
    scene = Scene.wholeSetOf(3).self(2);
    assertThat(objection()).contains(Kind.DISK_STALLED.cause());
  }

  @Test
  void aStalledPrimaryThatCannotStepDownYieldsToItsSuccessor() {
    has(0, Kind.DISK_STALLED);
    scene.self(2).sees(1, MemberState.PRIMARY, HEAD);

    assertThat(pass().reason().what()).isEqualTo("mongo-1 is primary");
  }

  private void recoverWithPriority() {
    scene = new Scene().replicas(3);
    for (int i = 0; i < 3; i++) {
      scene.pod(i).member(Member.voter(i, Scene.host(i)).with(1, i == 0 ? 5 : 1));
    }
    scene.highestId(2);
    has(0, Kind.DISK_STALLED);
    pass();
    conditions.clear();
    scene.sees(0, MemberState.SECONDARY, HEAD).sees(1, MemberState.PRIMARY, HEAD);
    now = NOW.plusSeconds(90);
  }

  private void has(int ordinal, Kind kind) {
    conditions.put("mongo-" + ordinal, new MemberCondition(kind, now));
  }

  private Snapshot snapshot() {
    Snapshot snapshot = scene.snapshot();
    Optional<MongodContainer> container =
        Optional.of(new MongodContainer("image", NOW, hasProbe, losesData));
    return snapshot
        .withPods(
            snapshot.pods().stream()
                .map(it ->
                    it.withMongod(container)
                        .withDiskFailovers(it.ordinal() == 2 ? published : DiskFailovers.NONE)
                        .withCondition(Optional.ofNullable(conditions.get(it.name()))))
                .toList())
        .withJournalSyncs(syncs);
  }

  private Optional<String> objection() {
    return Readiness.waitingFor("a pass").after(snapshot(), Policy.PROMOTION_LAG, now).objection();
  }

  /** One pass, whose action succeeds. */
  private Decision pass() {
    Reconciliation.Plan plan = Reconciliation.plan(snapshot(), memory, Policy.of("rs0"), now);
    memory = plan.with(plan.action().map(_ -> new Outcome.Done())).memory();
    return plan.decision();
  }

  private Optional<Action> action() {
    return pass() instanceof Decision.Act act ? Optional.of(act.action()) : Optional.empty();
  }
}
