package io.setkeeper.core.plan.spread;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.reconcile.Scene;
import io.setkeeper.core.state.Member;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A word such as "aab" has the node of each pod. The primary is mongo-0. */
class MovesTest {
  private static List<Move> all(String nodes, Scene scene, String... moved) {
    return new Moves(scene.onNodes(nodes.split("", -1)).snapshot(), Set.of(moved)).all();
  }

  /** Each move as its way, kind and pod, the avoided places, and the number of needed ones. */
  private static List<String> moves(String nodes, Scene scene, String... moved) {
    return all(nodes, scene, moved).stream()
        .map(it ->
            "%s %s %d %s %d"
                .formatted(it.way(), it.kind(), it.ordinal(), it.avoided().keySet(), it.needed()))
        .toList();
  }

  private static Scene plus(int voters, Member member) {
    return Scene.wholeSetOf(voters).replicas(voters + 1).pod(voters).member(member);
  }

  private static Scene fourMembers() {
    return plus(3, Member.newcomer(3, Scene.host(3)));
  }

  @Test
  void aSpreadSetHasNoMove() {
    assertThat(moves("abc", Scene.wholeSetOf(3))).isEmpty();
    assertThat(moves("aabbc", Scene.wholeSetOf(5))).isEmpty();
  }

  @Test
  void twoMembersHaveNoMove() {
    assertThat(moves("aa", Scene.wholeSetOf(2))).isEmpty();
  }

  @Test
  void aSecondaryLeavesForAThirdNodeWithItsVolumeOrElseWithANewOne() {
    assertThat(moves("aab", Scene.wholeSetOf(3)))
        .containsExactly("POD NODE 1 [a, b] 1", "VOLUME NODE 1 [a, b] 1");
  }

  @Test
  void aSetOnOneNodeNeedsRoomOnTwoOthers() {
    assertThat(moves("aaa", Scene.wholeSetOf(3))).startsWith("POD NODE 2 [a] 2");
  }

  @Test
  void withThreeNodesAMemberMayJoinAnotherOne() {
    assertThat(moves("aaabc", Scene.wholeSetOf(5))).startsWith("POD NODE 2 [a] 1");
  }

  @Test
  void aNodeThatWouldGetAMajorityIsAvoided() {
    assertThat(moves("aaabb", Scene.wholeSetOf(5))).startsWith("POD NODE 2 [a, b] 1");
  }

  @Test
  void aMemberWithAHigherPriorityStays() {
    Scene scene = plus(2, Member.voter(2, Scene.host(2)).with(1, 5));

    assertThat(moves("abb", scene)).startsWith("POD NODE 1 [a, b] 1");
  }

  @Test
  void aVoteMovesFirstIfAMemberOnAnotherNodeHasNone() {
    assertThat(moves("aabc", fourMembers())).startsWith("VOTE NODE 1 [] 0", "POD NODE 1 [a, b] 1");
  }

  @Test
  void noVoteMovesToANodeThatWouldThenHaveTheMajority() {
    assertThat(moves("aabb", fourMembers())).startsWith("POD NODE 1 [a, b] 1");
    assertThat(moves("aaba", fourMembers())).startsWith("POD NODE 1 [a, b] 1");
  }

  @Test
  void noVoteMovesToADelayedMember() {
    Scene scene = plus(3, Member.newcomer(3, Scene.host(3)).withDelaySecs(3600));

    assertThat(moves("aabc", scene)).startsWith("POD NODE 1 [a, b] 1");
  }

  @Test
  void aVoteLeavesItsNodeEvenIfItStaysInItsZone() {
    Scene scene = fourMembers().zone(0, "x").zone(1, "x").zone(2, "y").zone(3, "x");

    assertThat(moves("aabc", scene)).startsWith("VOTE NODE 1 [] 0");
  }

  @Test
  void besideADelayedVoterAMemberMayShareOnlyThatOnesNode() {
    Scene scene = plus(4, Member.voter(4, Scene.host(4)).with(1, 0).withDelaySecs(3600));

    assertThat(moves("aabcd", scene)).startsWith("POD NODE 1 [a, b, c] 1");
  }

  @Test
  void aSetWithAnArbiterGetsNoNewVolume() {
    assertThat(moves("aabcd", Scene.wholeSetOf(4).replicas(5).arbiter(4)))
        .containsExactly("POD NODE 1 [a, b, c] 1");
  }

  @Test
  void anotherZoneIsTriedBeforeAnotherNode() {
    Scene scene = Scene.wholeSetOf(3).zone(0, "x").zone(1, "x").zone(2, "y");

    assertThat(moves("aab", scene))
        .containsExactly(
            "POD ZONE 1 [x, y] 1",
            "VOLUME ZONE 1 [x, y] 1",
            "POD NODE 1 [a, b] 1",
            "VOLUME NODE 1 [a, b] 1");
    assertThat(all("aab", scene).getFirst().avoided()).isEqualTo(Map.of("x", "a", "y", "b"));
  }

  @Test
  void aPointWithAMovedMemberIsLeftToAPerson() {
    assertThat(moves("aab", Scene.wholeSetOf(3), "mongo-1")).isEmpty();
    assertThat(moves("aab", Scene.wholeSetOf(3), "mongo-2")).isNotEmpty();
  }
}
