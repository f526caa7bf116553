package io.setkeeper.keeper.access;

import static io.setkeeper.core.state.MemberState.DOWN;
import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static io.setkeeper.core.state.MemberState.STARTUP2;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.loop.ProbeTargets;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.keeper.Sets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProbeTargetsTest {
  private static final boolean HOLDS = false;
  private static final boolean BROKE = true;

  private static List<String> asks(int self, List<Pod> pods, boolean connectionBroke, Mongod own) {
    return new ProbeTargets("mongo-" + self, Sets.statefulSet(), pods, pod -> connectionBroke)
        .others(own).stream().map(Pod::name).toList();
  }

  @Test
  void aHealthySetNeedsNoProbesOfOtherPods() {
    assertThat(asks(0, Sets.pods(), HOLDS, Sets.inSet(0, PRIMARY, SECONDARY, SECONDARY))).isEmpty();
    assertThat(asks(1, Sets.pods(), HOLDS, Sets.inSet(1, PRIMARY, SECONDARY, SECONDARY))).isEmpty();
  }

  @Test
  void thePrimaryProbesAPodThatIsNotAMemberYet() {
    assertThat(asks(0, Sets.pods(), HOLDS, Sets.inSet(0, PRIMARY, SECONDARY)))
        .containsExactly("mongo-2");
  }

  @Test
  void thePrimaryProbesAMemberWhoseHeartbeatsAreMissing() {
    assertThat(asks(0, Sets.pods(), HOLDS, Sets.inSet(0, PRIMARY, SECONDARY, DOWN)))
        .containsExactly("mongo-2");
  }

  @Test
  void thePrimaryProbesAMemberThatLooksEmpty() {
    assertThat(asks(0, Sets.pods(), HOLDS, Sets.inSet(0, PRIMARY, SECONDARY, STARTUP2)))
        .containsExactly("mongo-2");
  }

  /** The pods that the primary asks while mongo-2 has no vote. */
  private static List<String> asksWith(MemberSpec ofLast) {
    Mongod.InSet voters = Sets.inSet(0, PRIMARY, SECONDARY, SECONDARY);
    Mongod own = voters.withConfig(voters.config().change(2, it -> it.with(0, 0)));
    StatefulSetView set =
        Sets.statefulSet().withAnnotations(AnnotationSpec.NONE.withMembers(Map.of(2, ofLast)));
    return new ProbeTargets("mongo-0", set, Sets.pods(), _ -> HOLDS)
        .others(own, Sets.snapshot(Sets.pods(), own).withStatefulSet(set)).stream()
            .map(Pod::name)
            .toList();
  }

  @Test
  void thePrimaryProbesAMemberWithoutAVoteOnlyWhileAVoteIsDue() {
    assertThat(asksWith(MemberSpec.NONE)).containsExactly("mongo-2");
    assertThat(asksWith(MemberSpec.NONE.withoutVote())).isEmpty();
  }

  @Test
  void aFollowerWithoutPrimaryProbesAllPods() {
    assertThat(asks(1, Sets.pods(), HOLDS, Sets.inSet(1, DOWN, SECONDARY, SECONDARY)))
        .containsExactly("mongo-0", "mongo-2");
  }

  @Test
  void aFollowerThatLosesThePrimarysConnectionProbesAllPodsAtOnce() {
    assertThat(asks(1, Sets.pods(), BROKE, Sets.inSet(1, PRIMARY, SECONDARY, SECONDARY)))
        .containsExactly("mongo-0", "mongo-2");
  }

  @Test
  void theSidecarOfATerminatingPodProbesTheOtherPods() {
    List<Pod> pods = List.of(Sets.pod(0), Sets.ending(1), Sets.pod(2));
    assertThat(asks(1, pods, HOLDS, Sets.inSet(1, PRIMARY, SECONDARY, SECONDARY)))
        .containsExactly("mongo-0", "mongo-2");
  }

  @Test
  void beforeInitiationOnlyTheLowestOrdinalProbesAllPods() {
    Mongod empty = new Mongod.Uninitiated(true, Optional.of("rs0"));
    assertThat(asks(0, Sets.pods(), HOLDS, empty)).containsExactly("mongo-1", "mongo-2");
    assertThat(asks(1, Sets.pods(), HOLDS, empty)).isEmpty();
  }

  @Test
  void withoutAnAnswerFromItsMongodItProbesNoOtherPod() {
    assertThat(asks(1, Sets.pods(), HOLDS, new Mongod.Unknown("silent", false))).isEmpty();
  }

  @Test
  void aRemovedMemberProbesAllPods() {
    assertThat(asks(1, Sets.pods(), HOLDS, new Mongod.Removed(Optional.empty(), OpTime.NONE)))
        .containsExactly("mongo-0", "mongo-2");
  }
}
