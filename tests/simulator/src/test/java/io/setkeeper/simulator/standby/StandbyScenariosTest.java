package io.setkeeper.simulator.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.mark.StandbyMarks;
import io.setkeeper.simulator.mongod.Entry;
import io.setkeeper.simulator.mongod.Observer;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.mongod.Volume;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.trace.Trace;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StandbyScenariosTest {
  private static final long MINUTE = 60_000;

  private final SitePair pair =
      new SitePair(SimulationSettings.calm().inParallel(), new SeededRandom(1), Trace.silent());
  private final DataInvariants data = new DataInvariants(pair);
  private final SiteOwner owner = new SiteOwner(pair, data);
  private final Site east = pair.east();
  private final Site west = pair.west();

  @AfterEach
  void noInvariantIsViolated() {
    assertThat(pair.violation()).isEmpty();
  }

  @Test
  void theActiveSiteKeepsItsPrimaryWithoutItsStandby() {
    createStandby(3);
    long term = pair.primary().orElseThrow().term();

    west.powerOff();
    pair.pass(MINUTE);

    assertWrites(east);
    assertThat(pair.primary().orElseThrow().term()).isEqualTo(term);
  }

  @Test
  void theRequestOfASwitchDoesNotUndoTheSwitchBack() {
    createStandby(3);

    owner.switchTo(west, MINUTE);
    assertConvergesOn(west);
    owner.switchTo(east, MINUTE);

    assertConvergesOn(east);
  }

  @Test
  void aSwitchIsReversedAfterTheFirstVoteHasMoved() {
    createStandby(3);
    switchUntil(it -> it.voters().stream().anyMatch(west::includes));

    owner.switchTo(east, MINUTE);

    assertConvergesOn(east);
  }

  @Test
  void aSiteWithAnArbiterWritesIfTheOtherIsLostDuringASwitch() {
    east.annotate("arbiter", StatefulSetEdits.arbiter(2));
    createStandby(3);
    switchUntil(it -> it.voters().stream().anyMatch(west::includes));

    west.powerOff();
    pair.pass(MINUTE);

    assertWrites(east);
  }

  @Test
  void aMajorityWithoutAnElectableMemberCanBePromoted() {
    createStandby(1);
    switchUntil(it ->
        it.voters().stream().filter(east::includes).allMatch(member -> member.priority() == 0));
    pair.pass(100);

    west.powerOff();

    assertThat(owner.promote(east, MINUTE)).isTrue();
  }

  @Test
  void declaredPrioritiesApplyAgainAfterAPromotion() {
    west.annotate("never primary", priority(0, 0));
    west.annotate("preferred", priority(2, 5));
    createStandby(3);
    assertThat(priorities(west)).containsOnly(0.0);
    east.powerOff();

    assertThat(owner.promote(west, MINUTE)).isTrue();
    pair.pass(2 * MINUTE);

    assertThat(priorities(west)).containsExactly(0.0, 1.0, 5.0);
    assertThat(pair.primary().orElseThrow().volume()).isSameAs(west.pods().get(2).volume());
  }

  private static UnaryOperator<AnnotationSpec> priority(int ordinal, double priority) {
    MemberSpec none = MemberSpec.NONE;
    return StatefulSetEdits.member(
        ordinal,
        new MemberSpec(
            none.votes(),
            OptionalDouble.of(priority),
            none.hidden(),
            none.delaySecs(),
            false,
            none.tags()));
  }

  private Stream<Double> priorities(Site site) {
    return pair.config().orElseThrow().members().stream()
        .filter(site::includes)
        .map(Member::priority);
  }

  @Test
  void aPromotionIsRefusedWhileOneMemberOfTheOtherSiteAnswers() {
    createStandby(3);
    east.pods().subList(0, 2).forEach(east.nodes()::powerOff);

    assertThat(owner.promote(west, MINUTE)).isFalse();
    assertThat(pair.marks().counts()).containsKey(StandbyMarks.PROMOTION_REFUSED);
  }

  @Test
  void anOldSiteThatRanBehindAPartitionStopsKeepsItsWritesAndRejoins() {
    createStandby(3);
    Runnable heal = pair.partition(east.places(), west.places());
    assertThat(owner.promote(west, MINUTE)).isTrue();
    for (int election = 0; election < 3; election++) {
      east.pods().forEach(east.nodes()::crashMongod);
      pair.pass(20_000);
    }

    assertFencedAfter(heal);
    assertConvergesOn(west);
  }

  @Test
  void theOldSiteIsFencedAlthoughThePromotedSiteRestartedBeforeItsElection() {
    createStandby(3);
    Runnable heal = pair.partition(east.places(), west.places());
    pair.mongods()
        .observe(
            new Observer() {
              @Override
              public void configWritten(
                  SimulatedMongod mongod,
                  ReplicaSetConfig from,
                  ReplicaSetConfig to,
                  boolean forced) {
                if (forced) {
                  pair.after(0, () -> west.pods().forEach(west.nodes()::crashMongod));
                }
              }
            });
    assertThat(owner.promote(west, MINUTE)).isTrue();

    assertFencedAfter(heal);
  }

  @Test
  void aScaledDownPodDoesNotWaitForTheStandbyMemberOfTheSameName() {
    createStandby(3);

    east.scale(2);

    assertThat(pair.await(25_000, () -> east.pods().size() == 2))
        .as("gone before its grace period")
        .isTrue();
  }

  @Test
  void aNewStandbySkipsTheIdOfAMemberThatWasScaledDownBefore() {
    owner.converge();
    east.scale(2);

    createStandby(1);

    assertThat(pair.config().orElseThrow().member(2)).isEmpty();
  }

  @Test
  void bothSitesRestoreTheStateThatAnOlderSidecarHasDropped() {
    createStandby(3);
    owner.switchTo(west, MINUTE);
    assertConvergesOn(west);

    for (Site site : pair.sites()) {
      PersistedState.Initiated record = site.record().orElseThrow();
      site.api()
          .write(
              record,
              record.withHasSites(false).withJoin(record.join().map(it -> it.withStandby(false))));
    }
    pair.pass(MINUTE);

    assertThat(west.record().orElseThrow().hasSites()).isTrue();
    assertThat(Situation.of(east.record().orElseThrow())).isInstanceOf(Situation.StandbySite.class);
    owner.switchTo(east, MINUTE);
    assertConvergesOn(east);
  }

  private void createStandby(int replicas) {
    owner.createStandby(replicas);
    assertConvergesOn(east);
  }

  private void switchUntil(Predicate<ReplicaSetConfig> step) {
    owner.switchTo(west, MINUTE);
    assertThat(pair.await(MINUTE, () -> pair.config().filter(step).isPresent())).isTrue();
  }

  private void assertFencedAfter(Runnable heal) {
    Volume volume = east.pods().getFirst().volume();
    Entry onlyThere = volume.committedOplog();
    heal.run();
    pair.pass(MINUTE);

    assertThat(owner.isFenced(east)).isTrue();
    assertThat(east.mongods().map(SimulatedMongod::state)).containsOnly(MemberState.REMOVED);
    assertThat(volume.oplog().holds(onlyThere)).isTrue();
    assertThat(pair.primary().orElseThrow().volume().oplog().holds(onlyThere)).isFalse();
  }

  private void assertConvergesOn(Site active) {
    owner.converge();
    assertWrites(active);
  }

  private void assertWrites(Site site) {
    long now = pair.now();
    assertThat(pair.await(MINUTE, () -> data.hasWrittenSince(site, now)))
        .as(site + " writes")
        .isTrue();
  }
}
