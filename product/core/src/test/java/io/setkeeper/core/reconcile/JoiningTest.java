package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.join.JoinProgress;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.loop.Readiness;
import io.setkeeper.core.state.FailoverSettings;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Join.Phase;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UserScene;
import io.setkeeper.core.users.UsersView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class JoiningTest {

  private final JoinWorld world = JoinWorld.of("1 1 1");

  static Stream<Arguments> shapes() {
    return Stream.of(
            "1", "5 1 A", "1 1 1", "0.5 0.5 0 -", "2 2 2 2 A", "3 1 1 1 1 1 1", "1 1 1 1 1 1 A")
        .flatMap(source -> Stream.of(1, 3, 4, 7).map(pods -> Arguments.of(source, pods)));
  }

  private static void complete(JoinWorld set, Phase phase) {
    Decision last = set.reach(phase);
    assertThat(JoinProgress.of(set.snapshot(0).withSources(Map.of())))
        .as("%s after %s", last, set.changes)
        .get()
        .returns(phase == Phase.FINISH ? Phase.FINISHED : phase, JoinProgress::phase)
        .returns(true, JoinProgress::complete);
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void podsTakeOverAndHandBackWithOneElectionEach(String source, int pods) {
    JoinWorld set = JoinWorld.of(source);
    set.replicas = pods;
    Set<Member> original = set.source();
    complete(set, Phase.FOLLOW);
    assertThat(set.pods()).hasSize(pods).allMatch(it -> it.hidden() && it.votes() == 0);
    complete(set, Phase.ANNOUNCE);
    assertThat(set.pods()).allMatch(it -> !it.hidden() && it.votes() == 0);
    assertThat(set.source()).isEqualTo(original);
    complete(set, Phase.TAKE_OVER);
    assertThat(set.config.voters()).hasSize(VoteAssignment.wanted(pods)).isSubsetOf(set.pods());
    complete(set, Phase.FOLLOW);
    assertThat(set.source()).isEqualTo(original);
    assertThat(set.pods()).allMatch(Member::hidden);
    complete(set, Phase.FINISH);
    assertThat(set.source()).isEmpty();
    assertThat(set.config.voters()).allMatch(it -> it.equals(Member.voter(it.id(), it.host())));
    assertThat(set.term).isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"5 1 A", "3 1 1 1 1 1 1"})
  void aTakeOverIsReversedAfterAnyStep(String source) {
    boolean more = true;
    for (int steps = 1; more; steps++) {
      JoinWorld set = JoinWorld.of(source);
      Set<Member> original = set.source();
      set.request(Optional.of(Phase.TAKE_OVER), OptionalInt.empty());
      for (int i = 0; i < steps; i++) {
        more = set.step();
      }
      complete(set, Phase.LEAVE);
      assertThat(set.source()).isEqualTo(original);
      assertThat(set.pods()).isEmpty();
    }
  }

  @Test
  void anUnreachableSourceIsAwaitedAlsoAfterTheAnnotationIsLost() {
    world.down.addAll(List.of(JoinWorld.old(0), JoinWorld.old(1)));
    assertThat(world.settle().reason().why()).contains("mongo-0.old:27017 can't be asked");
    world.annotations =
        world.annotations.withJoin(
            new Join.Request(
                List.of(JoinWorld.old(1)),
                Optional.of(Scene.SET_ID),
                Optional.empty(),
                OptionalInt.empty()));
    world.settle();
    world.annotations = Asked.startAfresh(Scene.SET_ID);
    assertThat(world.settle().reason().what()).isEqualTo("Waiting for the source's primary");
    world.down.clear();
    assertThat(world.settle()).isInstanceOf(Decision.Converged.class);
    assertThat(world.pods()).hasSize(3);
  }

  @Test
  void aSourceMemberWithAPodsNameIsNotRemovedAsScaledDown() {
    world.install(world.config.change(2, it -> it.withHost(Scene.host(5))));
    assertThat(world.settle().reason().why()).contains(Scene.host(5) + " has a name that a pod");
    assertThat(world.changes).isEmpty();
  }

  @Test
  void invalidSeedsStartNoSet() {
    world.annotations = Asked.unreadable(Annotations.JOIN_SEEDS);
    assertThat(world.settle()).isInstanceOf(Decision.Refuse.class);
    assertThat(world.record).isInstanceOf(PersistedState.None.class);
  }

  @Test
  void anotherSetAtTheSeedsIsNotChanged() {
    world.step();
    world.config =
        new ReplicaSetConfig(
            "rs0", world.config.version(), world.config.members(), Optional.of("other"));
    assertThat(world.settle())
        .isInstanceOf(Decision.Refuse.class)
        .asString()
        .contains("PRIMARY in set other");
    assertThat(world.changes).isEmpty();
  }

  @Test
  void theAnnotationsHaveNoEffectAfterTheMigration() {
    complete(world, Phase.FINISH);
    world.changes.clear();
    assertThat(world.reach(Phase.LEAVE).reason().rule()).isEqualTo("whole");
    world.record = new PersistedState.None();
    assertThat(world.settle().reason().rule()).isEqualTo("whole");
    assertThat(world.changes).isEmpty();
    assertThat(JoinProgress.of(world.snapshot(0))).isEmpty();
  }

  @Test
  void theSourcesSettingsStayUntilTheMigrationHasFinished() {
    world.annotations = world.annotations.withElectionTimeout(Optional.of(Duration.ofSeconds(4)));
    complete(world, Phase.TAKE_OVER);
    assertThat(world.config.failover()).isEqualTo(FailoverSettings.MONGODB);
    complete(world, Phase.FINISH);
    assertThat(world.config.failover().electionTimeout()).hasSeconds(4);
  }

  @Test
  void podsThatKeepBeingRemovedAreAddedOnlyOnRequest() {
    for (int i = 0; i < 3; i++) {
      complete(world, Phase.FOLLOW);
      world.install(world.config.without(world.pods()::contains));
    }
    assertThat(world.settle())
        .isInstanceOf(Decision.Refuse.class)
        .asString()
        .contains("join.setkeeper.io/retry=11");
    world.request(Optional.empty(), OptionalInt.of(11));
    world.settle();
    assertThat(world.pods()).hasSize(3);
  }

  @Test
  void scalingChangesOnlyThePods() {
    for (int size : List.of(3, 1, 3, 1, 3, 1, 2)) {
      world.replicas = size;
      complete(world, Phase.FOLLOW);
      assertThat(world.pods()).hasSize(size);
      assertThat(world.source()).hasSize(3);
    }
  }

  @Test
  void noVoteMovesBeforeEveryPodHasSyncedAndReachesThePrimary() {
    world.syncing.add(Scene.host(2));
    assertThat(world.reach(Phase.TAKE_OVER).reason().why()).contains("mongo-2", "STARTUP2");
    world.syncing.clear();
    world.unheard.add(Scene.host(1));
    assertThat(world.settle().reason().why()).contains("mongo-1 can't reach the primary");
    assertThat(world.pods()).allMatch(it -> it.hidden() && it.votes() == 0);
  }

  @Test
  void anArbitersImplicitWriteConcernIsRefusedBeforeTheFirstVote() {
    JoinWorld set = JoinWorld.of("1 1 A");
    set.writeConcernSet = false;
    assertThat(set.reach(Phase.TAKE_OVER).reason().why()).contains("setDefaultRWConcern");
    assertThat(set.pods()).hasSize(3).noneMatch(Member::voting);
  }

  @Test
  void aDeadMemberOfTheSourceBlocksOnlyTheWayBackUntilItIsGivenUp() {
    world.down.add(JoinWorld.old(0));
    world.elect();
    complete(world, Phase.TAKE_OVER);
    assertThat(world.reach(Phase.FOLLOW).reason().why())
        .contains("remove-members=mongo-0.old:27017");
    assertThat(world.config.voters()).isEqualTo(world.pods());
    world.annotations = Asked.removalOf("mongo-0.old:27017");
    complete(world, Phase.FOLLOW);
  }

  @Test
  void anArbiterPodIsAMemberOnlyWhileThePodsVote() {
    world.annotations = Asked.arbiter(2);
    complete(world, Phase.TAKE_OVER);
    assertThat(world.pods()).hasSize(3);
    assertThat(world.reach(Phase.FOLLOW)).isInstanceOf(Decision.Converged.class);
    assertThat(world.pods()).hasSize(2);
    assertThat(objection(world.snapshot(2))).isEmpty();
  }

  @Test
  void aRecoveryAfterTheLossOfTheSourceFinishesTheMigration() {
    world.settle();
    world.source().forEach(it -> world.down.add(it.host()));
    world.annotations =
        Asked.recoverFrom(
            "mongo-0@1/2 without mongo-0.old:27017,mongo-1.old:27017,mongo-2.old:27017");
    assertThat(world.settle()).isInstanceOf(Decision.Converged.class);
    assertThat(world.snapshot(0).join()).isEmpty();
    assertThat(world.config.voters()).hasSize(3).noneMatch(Member::hidden);
  }

  @Test
  void theNextPodActsWhileTheFirstIsDown() {
    world.settle();
    world.down.add(Scene.host(0));
    complete(world, Phase.LEAVE);
  }

  @Test
  void aMemberThatIsCutOffFromTheSourceSuggestsNoRecoveryAndMayStop() {
    world.settle();
    world.source().forEach(it -> world.down.add(it.host()));
    assertThat(world.settle().toString()).doesNotContain(Annotations.RECOVER_FROM);
    assertThat(PreStopCheck.answer(world.snapshot(0))).isInstanceOf(PreStopCheck.Open.class);
  }

  @Test
  void aPodIsNotReadyWhileItSyncsFromAPrimaryOutsideTheStatefulSet() {
    assertThat(objection(world.snapshot(0))).isPresent();
    world.syncing.add(Scene.host(0));
    world.settle();
    assertThat(objection(world.snapshot(0))).contains("this member is STARTUP2");
    assertThat(objection(world.snapshot(1))).isEmpty();
    world.record = new PersistedState.Initiated("1", Scene.SET_ID, 5);
    assertThat(objection(world.snapshot(0))).contains("this member is STARTUP2");
  }

  @Test
  void aDeclaredUserIsCreatedOnTheSourceButAnExistingOneIsNotChanged() {
    world.settle();
    UsersView missing = new UserScene().declares("a", UserScene.APP).view();
    assertThat(JoinWorld.decide(world.snapshot(0).withUsers(missing)))
        .matches(it -> it instanceof Decision.Act(Action.OnSource(_, Action.ChangeUser _), _));
    UsersView differing = existingUser("a", "a", "password");
    assertThat(JoinWorld.decide(world.snapshot(0).withUsers(differing)).reason().what())
        .startsWith("Not changing existing users");
  }

  @Test
  void anUnchangedUserOfTheSourceMovesToItsNewSecret() {
    world.settle();
    UsersView copied = existingUser("new", "old");

    assertThat(JoinWorld.decide(world.snapshot(0).withUsers(copied)))
        .matches(it -> it instanceof Decision.Act(Action.OnSource(_, Action.ChangeUser _), _));
  }

  /** A user that one Secret declares, and that is stored with the name of the same or another. */
  private static UsersView existingUser(String declaredBy, String storedBy, String... differences) {
    return new UsersView.Known(
        new UserAnnotations(Map.of()),
        List.of(
            new UsersView.Declared(
                declaredBy,
                UserScene.APP,
                List.of(),
                List.of(),
                List.of(differences),
                new UsersView.Binding.Current())),
        List.of(),
        List.of(new UsersView.Stored(UserScene.APP, "1", Optional.of(storedBy))),
        Map.of());
  }

  private static Optional<String> objection(Snapshot snapshot) {
    return Readiness.waitingFor("a pass")
        .after(snapshot, Duration.ofSeconds(10), Scene.NOW)
        .objection();
  }
}
