package io.setkeeper.core.plan.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.migration.Migration.Goal;
import io.setkeeper.core.reconcile.Scene;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Join.Phase;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PersistedState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MigrationTest {
  private static final HostPort OLD_PRIMARY = HostPort.parse("a.example.org:27017");
  private static final HostPort OLD_SECONDARY = HostPort.parse("b.example.org:27017");

  /** Three pods and the source members 10 and 11, in the config that a phase leads to. */
  private static Scene complete(Phase phase) {
    int votes = phase.takesOver() ? 1 : 0;
    Scene scene = Scene.emptyPods(0, 3);
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      scene.pod(i);
      members.add(
          new Member(
              i, Scene.host(i), votes, votes, phase == Phase.FOLLOW, 0, false, false, Map.of()));
    }
    if (phase != Phase.FINISHED) {
      members.addAll(
          3 * votes,
          Stream.of(Member.voter(10, OLD_PRIMARY), Member.voter(11, OLD_SECONDARY))
              .map(it -> it.with(1 - votes, 1 - votes))
              .toList());
    }
    members.forEach(scene::member);
    return scene.record(record(phase));
  }

  private static PersistedState record(Phase phase) {
    return new PersistedState.Initiated("1", Scene.SET_ID, 11)
        .with(new Join(phase, List.of(OLD_PRIMARY), List.of(), Set.of(0, 1, 2)));
  }

  private static AnnotationSpec requesting(Phase phase) {
    return AnnotationSpec.NONE.withJoin(
        new Join.Request(
            List.of(OLD_PRIMARY), Optional.empty(), Optional.of(phase), OptionalInt.empty()));
  }

  private static String next(Scene scene, Goal goal) {
    return switch (Migration.next(scene.snapshot(), goal)) {
      case Next.Do<MigrationStep>(var step) -> step.name();
      case Next.Wait<MigrationStep>(var why) -> "wait " + why;
      case Next.Refuse<MigrationStep>(var why) -> "refuse " + why;
      case Next<MigrationStep> other -> other.getClass().getSimpleName();
    };
  }

  @ParameterizedTest
  @CsvSource({
    "FOLLOW, ANNOUNCE, Finished, refuse NOT_TAKEN_OVER, LEAVE",
    "ANNOUNCE, TAKE_OVER, HAND_BACK, refuse NOT_TAKEN_OVER, LEAVE",
    "TAKE_OVER, Finished, HAND_BACK, REMOVE_SOURCE, LEAVE",
    "FINISH, wait SIDECARS_WORK, refuse IRREVERSIBLE, wait SIDECARS_WORK, refuse IRREVERSIBLE",
    "FINISHED, Finished, refuse IRREVERSIBLE, Finished, refuse IRREVERSIBLE",
    "LEAVE, REJOIN, REJOIN, refuse NOT_TAKEN_OVER, wait SIDECARS_WORK"
  })
  void eachGoalResumesFromEachRecordedPhase(
      Phase phase, String forward, String back, String finish, String abort) {
    assertThat(Stream.of(Goal.values()).map(goal -> next(complete(phase), goal)))
        .containsExactly(forward, back, finish, abort);
  }

  @Test
  void aSetThatNeverJoinedIsRefused() {
    assertThat(next(Scene.wholeSetOf(3), Goal.NEW_MEMBERS)).isEqualTo("refuse NOT_JOINING");
  }

  @Test
  void anUnreadableRecordIsNoRefusal() {
    assertThat(
            next(
                complete(Phase.FOLLOW).record(new PersistedState.Unknown("timeout")),
                Goal.NEW_MEMBERS))
        .isEqualTo("wait UNREADABLE");
  }

  @Test
  void theFinishWaitsForARequestedTakeOver() {
    assertThat(next(complete(Phase.ANNOUNCE).annotations(requesting(Phase.TAKE_OVER)), Goal.FINISH))
        .isEqualTo("wait SIDECARS_WORK");
  }

  @Test
  void annotationsThatWereAppliedAgainAreOnlyRemoved() {
    assertThat(next(complete(Phase.FINISHED).annotations(requesting(Phase.FOLLOW)), Goal.FINISH))
        .isEqualTo("CLEAN_UP");
  }

  @Test
  void theTakeOverWaitsUntilEveryPodHasTheData() {
    assertThat(
            next(
                complete(Phase.ANNOUNCE).sees(2, MemberState.STARTUP2, OpTime.NONE),
                Goal.NEW_MEMBERS))
        .isEqualTo("wait NOT_SYNCED{pod=mongo-2, state=STARTUP2}");
    assertThat(
            next(
                complete(Phase.ANNOUNCE).sees(1, MemberState.SECONDARY, new OpTime(1, 900, 1)),
                Goal.NEW_MEMBERS))
        .startsWith("wait LAGS")
        .contains("mongo-1");
    assertThat(next(complete(Phase.ANNOUNCE).withoutPod(2).down(2), Goal.NEW_MEMBERS))
        .startsWith("wait UNAVAILABLE{pod=mongo-2");
  }

  @Test
  void theTakeOverNamesTheDirectionInWhichTheNetworkFails() {
    Duration hour = Duration.ofHours(1);

    assertThat(next(complete(Phase.ANNOUNCE).down(11), Goal.NEW_MEMBERS))
        .isEqualTo("wait NO_ROUTE{from=mongo-0, to=%s}", OLD_SECONDARY);
    assertThat(next(complete(Phase.ANNOUNCE).unheardFor(11, hour), Goal.NEW_MEMBERS))
        .isEqualTo("wait NO_ROUTE{from=%s, to=%s}", OLD_SECONDARY, Scene.host(0));
    assertThat(next(complete(Phase.ANNOUNCE).down(11).unheardFor(11, hour), Goal.NEW_MEMBERS))
        .startsWith("wait SOURCE_DOWN");
  }

  @Test
  void theFinishNeedsAllPodsButNoSourceMember() {
    assertThat(next(complete(Phase.TAKE_OVER).down(10).down(11), Goal.FINISH))
        .isEqualTo("REMOVE_SOURCE");
    assertThat(next(complete(Phase.TAKE_OVER).silent(2), Goal.FINISH))
        .startsWith("wait UNAVAILABLE");
  }

  @Test
  void theFinishDoesNotWaitForAnArbiterThatHasLostItsAnnotation() {
    assertThat(next(complete(Phase.TAKE_OVER).replicas(4).arbiter(3), Goal.FINISH))
        .isEqualTo("REMOVE_SOURCE");
  }

  @Test
  void theWayBackNeedsNoHealthyPods() {
    assertThat(next(complete(Phase.TAKE_OVER).silent(2), Goal.BACK)).isEqualTo("HAND_BACK");
  }

  @Test
  void aWayBackThatIsStuckCanBeCancelled() {
    assertThat(
            next(complete(Phase.TAKE_OVER).record(record(Phase.FOLLOW)).down(10), Goal.NEW_MEMBERS))
        .isEqualTo("TAKE_OVER");
  }
}
