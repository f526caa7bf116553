package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberAttributesTest {
  private static Member changed(int id, AnnotationSpec annotations) {
    return Expect.reconfig(Scene.wholeSetOf(3).annotations(annotations)).member(id).orElseThrow();
  }

  @Test
  void aWishedPrioritySetsIt() {
    assertThat(changed(1, Asked.priority(1, 5)).priority()).isEqualTo(5);
  }

  @Test
  void aMemberThatIsHiddenHasNoPriority() {
    assertThat(changed(1, Asked.hidden(1, true))).isEqualTo(hidden("hidden"));
  }

  private static Member hidden(String annotated) {
    Map<String, String> tags = annotated.isEmpty() ? Map.of() : Map.of("setkeeper", annotated);
    return new Member(1, Scene.host(1), 1, 0, true, 0, false, false, tags);
  }

  @Test
  void aMemberThatIsDelayedHasNoPriority() {
    assertThat(changed(1, Asked.delayedVoter(1, 3600)))
        .isEqualTo(
            new Member(
                1, Scene.host(1), 1, 0, false, 3600, false, false, Map.of("setkeeper", "delay")));
  }

  @Test
  void tagsAreAddedToThoseThatAreThere() {
    assertThat(changed(1, Asked.tag(1, "use", "reports")).tags())
        .isEqualTo(Map.of("use", "reports"));
  }

  private static Scene setWith(Member second) {
    Scene scene = new Scene().replicas(3).highestId(2);
    scene.pod(0).member(Member.voter(0, Scene.host(0))).pod(1).member(second);
    return scene.pod(2).member(Member.voter(2, Scene.host(2)));
  }

  @Test
  void aSettingGoesWithItsAnnotation() {
    assertThat(Expect.reconfig(setWith(hidden("hidden"))).member(1))
        .contains(Member.voter(1, Scene.host(1)));

    Member preferred =
        new Member(
            1,
            Scene.host(1),
            1,
            5,
            false,
            0,
            false,
            false,
            Map.of("use", "reports", "setkeeper", "priority"));
    assertThat(Expect.reconfig(setWith(preferred)).member(1).orElseThrow())
        .returns(1.0, Member::priority)
        .returns(Map.of("use", "reports"), Member::tags);
  }

  @Test
  void aSettingStaysWhileItsAnnotationCantBeUnderstood() {
    Expect.refuses(
        setWith(hidden("hidden")).annotations(Asked.unreadable(Annotations.MEMBER + "1")),
        Annotations.MEMBER + "1");
  }

  @Test
  void aSettingThatAPersonMadeInTheConfigStays() {
    Expect.rests(setWith(hidden("")));
    Expect.rests(setWith(hidden("a tag of their own")));
  }

  @Test
  void theNodesZoneBecomesATag() {
    var config = Expect.reconfig(Scene.wholeSetOf(3).zone(1, "eu-1a"));
    assertThat(config.member(1).orElseThrow().tags()).isEqualTo(Map.of("zone", "eu-1a"));
  }

  @Test
  void aWishedZoneCountsMoreThanTheNodes() {
    var config =
        Expect.reconfig(
            Scene.wholeSetOf(3).zone(1, "eu-1a").annotations(Asked.tag(1, "zone", "mine")));
    assertThat(config.member(1).orElseThrow().tags()).isEqualTo(Map.of("zone", "mine"));
  }

  @Test
  void severalMembersAreChangedInOneConfig() {
    var config =
        Expect.reconfig(
            Scene.wholeSetOf(3)
                .annotations(Asked.members(Map.of(1, Asked.priority(5), 2, Asked.priority(3)))));
    assertThat(config.members()).extracting(Member::priority).containsExactly(1.0, 5.0, 3.0);
  }

  @Test
  void aMemberWhoseWishesCantBeUnderstoodIsLeftAsItIs() {
    Expect.refuses(
        Scene.wholeSetOf(3)
            .zone(1, "eu-1a")
            .annotations(Asked.unreadable(Annotations.MEMBER + "1")),
        Annotations.MEMBER + "1");
  }

  @Test
  void aPrimaryThatIsWishedWithoutPriorityStepsDown() {
    Expect.action(Scene.wholeSetOf(3).annotations(Asked.priority(0, 0)), Action.StepDown.class);
  }

  @Test
  void aPrimaryThatIsWishedWithoutPriorityWaitsForSomebodyElse() {
    Scene scene = Scene.wholeSetOf(2).sees(1, MemberState.SECONDARY, new OpTime(1, 900, 1));
    Expect.waits(
        scene.annotations(Asked.priority(0, 0)),
        "no other electable member that can stay primary is caught up");
  }

  @Test
  void whoIsToFollowBecomesElectableBeforeThePrimaryStepsDown() {
    Scene scene =
        Scene.wholeSetOf(1)
            .replicas(2)
            .pod(1)
            .member(Member.voter(1, Scene.host(1)).with(1, 0))
            .highestId(1);
    assertThat(Expect.reconfig(scene.annotations(Asked.priority(0, 0))).members())
        .extracting(Member::priority)
        .containsExactly(1.0, 1.0);
  }
}
