package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.StandbySync;
import io.setkeeper.core.state.AnnotatedSettings;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.SiteRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The active site has the primary 10 and the secondaries 11 and 12. The standby has 0, 1 and 2. */
class StandbySyncTest {
  private final Map<Integer, Integer> sources =
      new HashMap<>(Map.of(11, 10, 12, 10, 0, 10, 1, 10, 2, 10));

  private static Scene standby(UnaryOperator<Member> settings) {
    Scene scene = Scene.wholeSetOf(0).replicas(3).highestId(12);
    for (int i = 0; i < 3; i++) {
      scene.member(SiteRole.ACTIVE.assign(Member.voter(10 + i, JoinWorld.old(i))));
      scene
          .pod(i)
          .member(settings.apply(SiteRole.STANDBY.assign(Member.newcomer(i, Scene.host(i)))));
    }
    return scene;
  }

  private static Scene relaying() {
    return standby(it -> AnnotatedSettings.hide(it).withHidden(false));
  }

  private static Scene syncing(int id) {
    return standby(AnnotatedSettings::hide).sees(id, MemberState.STARTUP2, OpTime.NONE).self(id);
  }

  private static OpTime ago(int seconds) {
    return new OpTime(1, Scene.HEAD.seconds() - seconds, 1);
  }

  private Optional<Integer> choice(Scene scene) {
    return choice(scene, 0, 0);
  }

  private Optional<Integer> choice(Scene scene, int failedAttempts, double copied) {
    return StandbySync.of(scene.snapshot())
        .flatMap(it -> it.betterSource(new StandbySync.Status(sources, failedAttempts, copied)))
        .map(Member::id);
  }

  @Test
  void theLowestMemberFollowsASecondaryAndRelaysToTheOthers() {
    for (int id = 2; id >= 0; id--) {
      sources.put(id, choice(relaying().self(id)).orElseThrow());
    }
    assertThat(sources).containsAllEntriesOf(Map.of(0, 11, 1, 0, 2, 0));
    assertThat(List.of(0, 1, 2)).allMatch(id -> choice(relaying().self(id)).isEmpty());
  }

  @Test
  void aHiddenMemberRelaysNoOplog() {
    assertThat(choice(standby(AnnotatedSettings::hide).self(2))).contains(11);
  }

  @Test
  void thePrimaryServesIfNoSecondaryCan() {
    Scene scene = relaying().down(11).sees(12, MemberState.SECONDARY, ago(25));
    assertThat(choice(scene)).isEmpty();
    sources.put(0, 12);
    assertThat(choice(scene)).contains(10);
  }

  @Test
  void theNextMemberReplacesARelayThatIsDownOrLagsOrTerminates() {
    for (Scene scene :
        List.of(
            relaying().down(0),
            relaying().sees(0, MemberState.SECONDARY, ago(21)),
            relaying().terminating(0))) {
      sources.putAll(Map.of(1, 0, 2, 0));
      assertThat(choice(scene.self(1))).contains(11);
      sources.put(1, 11);
      assertThat(choice(scene.self(2))).contains(1);
    }
  }

  @Test
  void aRelayThatLagsALittleIsNeitherChosenNorLeft() {
    Scene scene = relaying().sees(0, MemberState.SECONDARY, ago(15)).self(1);
    for (int source : List.of(0, 11)) {
      sources.put(1, source);
      assertThat(choice(scene)).isEmpty();
    }
  }

  @Test
  void aMemberIsNotSentToOneThatDependsOnItOrHasNoSource() {
    sources.putAll(Map.of(0, 2, 2, 1, 11, 1));
    assertThat(choice(relaying().self(1))).contains(12);
    sources.remove(0);
    assertThat(choice(relaying().self(1))).contains(12);
  }

  @Test
  void nothingMovesDuringASwitchOrWithoutAPrimary() {
    assertThat(choice(standby(it -> it))).isEmpty();
    assertThat(choice(standby(it -> AnnotatedSettings.hide(it).with(it.id() % 2, 0)))).isEmpty();
    assertThat(choice(relaying().down(10))).isEmpty();
  }

  @Test
  void aSecondaryMovesOnlyWhileClientsWrite() {
    StandbySync sync = StandbySync.of(relaying().snapshot()).orElseThrow();
    assertThat(List.of(0, 5, 10)).filteredOn(it -> sync.canMoveSince(ago(it))).containsExactly(5);
  }

  @Test
  void anInitialSyncCopiesAMemberOfItsSiteOrElseASecondary() {
    assertThat(choice(syncing(0))).contains(1);
    assertThat(choice(syncing(0).down(1).down(2))).contains(11);
  }

  @Test
  void anInitialSyncContinuesIfItIsAdvancedOrKeepsFailingOrHasAGoodSource() {
    assertThat(choice(syncing(0), 0, 0.6)).isEmpty();
    assertThat(choice(syncing(0), 3, 0)).isEmpty();
    sources.put(0, 2);
    assertThat(choice(syncing(0))).isEmpty();
    sources.put(0, 12);
    assertThat(choice(syncing(0).down(1).down(2))).isEmpty();
  }

  private static JoinWorld joining(boolean relay) {
    JoinWorld world = JoinWorld.of("1 1 1");
    world.annotations =
        world.annotations.withJoin(world.annotations.join().withStandby(true).withRelay(relay));
    return world;
  }

  @Test
  void emptyPodsWaitUntilTheFirstMemberHasTheData() {
    JoinWorld world = joining(false);
    world.syncing.add(Scene.host(0));
    world.settle();
    assertThat(world.pods()).hasSize(1);
    world.syncing.clear();
    world.settle();
    assertThat(world.pods()).hasSize(3).allMatch(Member::hidden);
  }

  @Test
  void theyDoNotWaitForAMemberThatIsDown() {
    JoinWorld world = joining(false);
    world.syncing.addAll(List.of(Scene.host(0), Scene.host(1)));
    world.settle();
    world.down.add(Scene.host(0));
    world.settle();
    assertThat(world.pods()).hasSize(2);
  }

  @Test
  void theAnnotationKeepsMembersVisibleWithoutBeginningASwitch() {
    JoinWorld world = joining(true);
    world.settle();
    assertThat(world.pods()).hasSize(3).noneMatch(Member::hidden).noneMatch(Sites::isAnnounced);
    world.annotations = joining(false).annotations;
    world.settle();
    assertThat(world.pods()).allMatch(Member::hidden);
  }
}
