package io.setkeeper.keeper.loop;

import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.loop.RequeuePolicy;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.keeper.Sets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequeuePolicyTest {
  private static final Instant NOW = Instant.parse("2026-11-23T07:00:00Z");
  private static final Duration LONGEST = Duration.ofSeconds(5);

  private final RequeuePolicy requeue = new RequeuePolicy(LONGEST);

  @Test
  void anActionIsFollowedByAPassAtOnce() {
    assertThat(requeue.after(Scenes.acted(new Outcome.Done()), NOW)).isZero();
  }

  @Test
  void aHealthySetWaitsTheLongestTime() {
    assertThat(requeue.after(Scenes.rests(), NOW)).isEqualTo(LONGEST);
  }

  @Test
  void aStartingMongodIsProbedOften() {
    assertThat(requeue.after(Scenes.waits(Scenes.silent()), NOW)).isEqualTo(RequeuePolicy.CLOSE);
  }

  @Test
  void thePrimarysSidecarRequeuesSoonWhileItWaits() {
    assertThat(requeue.after(Scenes.waits(Scenes.primary()), NOW)).isEqualTo(RequeuePolicy.CLOSE);
  }

  @Test
  void anElectionIsUrgent() {
    assertThat(requeue.after(Scenes.waits(Scenes.orphan()), NOW)).isEqualTo(RequeuePolicy.URGENT);
  }

  @Test
  void aLostConnectionToThePrimaryIsUrgentBeforeTheLocalMongodNotices() {
    Reconciliation step =
        Sets.rests(askedThePrimary(new Mongod.Unknown("Connection refused", true)));
    assertThat(requeue.after(waits(step), NOW)).isEqualTo(RequeuePolicy.URGENT);
  }

  @Test
  void aPrimaryThatAnswersIsNotUrgent() {
    Reconciliation step = Sets.rests(askedThePrimary(Sets.inSet(1, SECONDARY, PRIMARY, SECONDARY)));
    assertThat(requeue.after(waits(step), NOW)).isEqualTo(LONGEST);
  }

  @Test
  void aTerminatingPodRequeuesSoonWhateverTheDecision() {
    List<Pod> pods = List.of(Sets.ending(0), Sets.pod(1), Sets.pod(2));
    Snapshot snapshot = Sets.snapshot(pods, Sets.inSet(0, SECONDARY, PRIMARY, SECONDARY));
    assertThat(requeue.after(Sets.rests(snapshot), NOW)).isEqualTo(RequeuePolicy.CLOSE);
    assertThat(requeue.after(waits(Sets.rests(snapshot)), NOW)).isEqualTo(RequeuePolicy.CLOSE);
  }

  private static Reconciliation waits(Reconciliation step) {
    return new Reconciliation(
        step.snapshot(),
        new Decision.Wait(Reason.of("primary-acts", "Leaving it", "another is primary")),
        Optional.empty(),
        SidecarMemory.NONE);
  }

  private static Snapshot askedThePrimary(Mongod said) {
    Snapshot seen = Sets.snapshot(Sets.pods(), Sets.inSet(0, SECONDARY, PRIMARY, SECONDARY));
    return seen.withMongods(Map.of("mongo-0", seen.ownMongod(), "mongo-1", said));
  }

  @Test
  void aFollowersSidecarIsNotUrgent() {
    assertThat(requeue.after(Scenes.waits(Scenes.follower()), NOW)).isEqualTo(LONGEST);
  }

  @Test
  void aFreshSnapshotIsNotRepeatedAsOften() {
    assertThat(requeue.after(Scenes.waitsOnAFreshLook(Scenes.primary()), NOW))
        .isEqualTo(RequeuePolicy.FRESH);
  }

  @Test
  void theWaitGrowsWhileTheReasonStaysTheSame() {
    requeue.after(Scenes.waits(Scenes.silent()), NOW);
    assertThat(requeue.after(Scenes.waits(Scenes.silent()), NOW.plusSeconds(80)))
        .isEqualTo(Duration.ofSeconds(2));
    assertThat(requeue.after(Scenes.waits(Scenes.silent()), NOW.plusSeconds(3600)))
        .isEqualTo(LONGEST);
  }

  @Test
  void aNewReasonToWaitResetsTheWait() {
    requeue.after(Scenes.waits(Scenes.silent(), "Waiting for one thing"), NOW);
    assertThat(
            requeue.after(
                Scenes.waits(Scenes.silent(), "Waiting for another"), NOW.plusSeconds(3600)))
        .isEqualTo(RequeuePolicy.CLOSE);
  }

  @Test
  void theWaitGrowsWithRepeatedRefusals() {
    Duration first = requeue.after(Scenes.acted(new Outcome.Refused("no")), NOW);
    Duration second = requeue.after(Scenes.acted(new Outcome.Refused("no")), NOW);
    assertThat(second).isGreaterThan(first);
    for (int i = 0; i < 100; i++) {
      requeue.after(Scenes.acted(new Outcome.Refused("no")), NOW);
    }
    assertThat(requeue.after(Scenes.acted(new Outcome.Refused("no")), NOW)).isEqualTo(LONGEST);
  }

  @Test
  void aSuccessResetsTheWaitAfterRefusals() {
    for (int i = 0; i < 10; i++) {
      requeue.after(Scenes.acted(new Outcome.Refused("no")), NOW);
    }
    requeue.after(Scenes.acted(new Outcome.Done()), NOW);
    assertThat(requeue.after(Scenes.acted(new Outcome.Refused("no")), NOW))
        .isEqualTo(RequeuePolicy.CLOSE);
  }

  @Test
  void aFrozenMemberIsFrozenAgainBeforeItsFreezeEnds() {
    RequeuePolicy hourly = new RequeuePolicy(Duration.ofHours(1));
    Snapshot snapshot = Scenes.snapshot(Scenes.orphan(), false);
    Reconciliation fenced =
        new Reconciliation(
            snapshot,
            new Decision.Wait(Reason.of("fence-after-recovery", "Keeping it out", "it is old")),
            Optional.empty(),
            SidecarMemory.NONE);
    hourly.after(fenced, NOW);
    assertThat(hourly.after(fenced, NOW.plusSeconds(36_000))).isLessThan(Duration.ofSeconds(30));
  }

  @Test
  void aWaitThatReturnsAfterTheSetWasHealthyBeginsAgain() {
    requeue.after(Scenes.waits(Scenes.silent()), NOW);
    requeue.after(Scenes.rests(), NOW.plusSeconds(60));
    assertThat(requeue.after(Scenes.waits(Scenes.silent()), NOW.plusSeconds(3600)))
        .isEqualTo(RequeuePolicy.CLOSE);
  }
}
