package io.setkeeper.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.quorum.SinglePoint.Kind;
import io.setkeeper.core.reconcile.Scene;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Snapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class SinglePointTest {
  /** The scene with each pod on the node whose letter stands at its ordinal. */
  private static Snapshot on(String nodes, Scene scene) {
    Snapshot snapshot = scene.snapshot();
    return snapshot.withPods(
        snapshot.pods().stream()
            .map(
                pod -> pod.withPlacement(Placement.on(String.valueOf(nodes.charAt(pod.ordinal())))))
            .toList());
  }

  private static List<String> points(String nodes, Scene scene) {
    return SinglePoint.of(on(nodes, scene)).stream()
        .map(it -> it.kind().label() + " " + it.name())
        .toList();
  }

  @Test
  void threeVotersOnThreeNodesHaveNone() {
    assertThat(points("abc", Scene.wholeSetOf(3))).isEmpty();
  }

  @Test
  void aNodeWithTwoOfThreeVotesIsOneAndItsDrainNeedsTwoEvictions() {
    List<String> pods = List.of("mongo-0", "mongo-2");
    assertThat(SinglePoint.of(on("aba", Scene.wholeSetOf(3))))
        .containsExactly(
            new SinglePoint(Kind.NODE, "a", pods, 3, false, 2),
            new SinglePoint(Kind.DRAIN, "a", pods, 3, false, 2));
  }

  @Test
  void halfOfTheVotesIsEnough() {
    assertThat(points("aabc", Scene.wholeSetOf(4))).containsExactly("node a", "drain a");
  }

  @Test
  void aSetOfOneHasNone() {
    assertThat(points("a", Scene.wholeSetOf(1))).isEmpty();
    assertThat(SinglePoint.withoutZone(on("a", Scene.wholeSetOf(1)))).isEmpty();
  }

  @Test
  void membersWithoutAVoteDoNotCount() {
    Scene scene = Scene.wholeSetOf(3).pod(3).member(Member.newcomer(3, Scene.host(3)));
    assertThat(points("abca", scene)).isEmpty();
  }

  @Test
  void aZoneWithTwoOfThreeVotesIsOneAlthoughTheThirdZoneIsUnknown() {
    Scene scene = Scene.wholeSetOf(3).zone(0, "x").zone(1, "x");
    assertThat(points("abc", scene)).containsExactly("zone x");
    assertThat(SinglePoint.withoutZone(on("abc", scene))).containsExactly("mongo-2");
  }

  @Test
  void unknownNodesAndZonesAreNotOnePlace() {
    assertThat(SinglePoint.of(Scene.wholeSetOf(3).snapshot())).isEmpty();
  }

  @Test
  void theZoneOfASingleNodeIsNotNamedAgain() {
    Scene scene = Scene.wholeSetOf(3).zone(0, "x").zone(1, "x").zone(2, "x");
    assertThat(points("aaa", scene)).containsExactly("node a", "drain a");
  }

  @Test
  void whileAMemberIsDownADrainOfAnotherNodeWouldStopWrites() {
    assertThat(points("abc", Scene.wholeSetOf(3).down(2))).containsExactly("drain a", "drain b");
    assertThat(points("aabcd", Scene.wholeSetOf(5).down(4))).containsExactly("drain a");
  }

  @Test
  void writesThatHaveStoppedCannotBeStoppedByADrain() {
    assertThat(points("abc", Scene.wholeSetOf(3).down(1).down(2))).isEmpty();
  }

  @Test
  void anArbiterKeepsThePrimaryButAcknowledgesNoWrite() {
    assertThat(SinglePoint.of(on("abc", Scene.wholeSetOf(2).arbiter(2))))
        .allMatch(SinglePoint::keepsPrimary)
        .extracting(SinglePoint::name)
        .containsExactly("a", "b", "a", "b");
  }

  @Test
  void theNodeOfTheOnlyElectableMemberIsOne() {
    Scene scene = Scene.wholeSetOf(1);
    for (int i = 1; i < 3; i++) {
      scene.pod(i).member(Member.voter(i, Scene.host(i)).with(1, 0));
    }
    assertThat(points("abc", scene)).containsExactly("node a", "drain a");
  }
}
