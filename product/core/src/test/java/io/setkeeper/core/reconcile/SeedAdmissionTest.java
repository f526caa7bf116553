package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.backup.SeedAnswer;
import io.setkeeper.core.backup.SeedSafety;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SeedAdmissionTest {
  private static final Policy POLICY = Policy.of("mongo");

  @Test
  void aNewPodAndAMemberGetTheirNames() {
    assertThat(answer(Scene.wholeSetOf(3).replicas(4).pod(3), 3))
        .contains(new SeedAnswer.Granted(Scene.host(3)));
    assertThat(answer(Scene.wholeSetOf(3), 2)).contains(new SeedAnswer.Granted(Scene.host(2)));
  }

  @Test
  void nothingIsAnsweredWithoutTheStateConfigMap() {
    assertThat(answer(Scene.wholeSetOf(3).record(new PersistedState.Unknown("no answer")), 2))
        .isEmpty();
  }

  @Test
  void theAnnotationExcludesOnlyItsMembers() {
    Scene scene = Scene.wholeSetOf(3).annotations(AnnotationSpec.NONE.withInitialSync(Set.of("2")));
    refuses(scene, 2, "asks for it");
    assertThat(answer(scene, 1)).containsInstanceOf(SeedAnswer.Granted.class);
    refuses(
        scene.annotations(AnnotationSpec.NONE.withInitialSync(Set.of("all"))), 1, "asks for it");
  }

  @Test
  void aSetThatMustNotChangeSeedsNobody() {
    refuses(Scene.wholeSetOf(3).annotations(AnnotationSpec.NONE.withPaused(true)), 2, "paused");
    Scene scene = Scene.wholeSetOf(3);
    var record = (PersistedState.Initiated) scene.snapshot().record();
    refuses(
        scene.record(record.begun(RecoveryRequest.parse("mongo-1@1/1 without mongo-0"))),
        2,
        "recovery");
  }

  @Test
  void unsuitableMembersAreRefused() {
    refuses(Scene.wholeSetOf(3).pod(3), 3, "does not want");
    refuses(withFourth(Member.arbiter(3, Scene.host(3))), 3, "arbiter");
    refuses(withFourth(hidden(60)), 3, "delayed");
    refuses(withFourth(hidden(0)), 3, "manually");
    Snapshot set = Scene.wholeSetOf(3).snapshot();
    assertThat(SeedAdmission.answer(set, POLICY, set.pod(2).orElseThrow(), Set.of(2)))
        .contains(new SeedAnswer.Refused("it builds no indexes"));
  }

  @Test
  void aPodMustNotKeepALaterVoterFromBeingCreated() {
    refuses(Scene.wholeSetOf(5).withoutPod(3), 2, "mongo-3");
    assertThat(answer(Scene.wholeSetOf(5).withoutPod(3), 4))
        .containsInstanceOf(SeedAnswer.Granted.class);
  }

  @Test
  void aVoterThatAsksLosesItsVote() {
    assertThat(decide(Scene.wholeSetOf(3).down(2).refuses(2), true).reason().what())
        .startsWith("Taking the vote of mongo-2");
  }

  @Test
  void aRequestThatWasLeftBehindTakesNoVote() {
    assertThat(decide(Scene.wholeSetOf(3).down(2).refuses(2), false))
        .isInstanceOf(Decision.Wait.class);
    assertThat(decide(Scene.wholeSetOf(3).silent(2), true)).isInstanceOf(Decision.Converged.class);
  }

  @Test
  void filesFromBeforeAPromotionAreNotAdmitted() {
    Mongod.InSet primary = (Mongod.InSet) Scene.wholeSetOf(3).snapshot().ownMongod();
    String id = primary.config().replicaSetId().orElseThrow();
    assertThat(SeedSafety.obstacle(primary, Scene.host(3), id, Scene.HEAD, true)).isEmpty();
    assertThat(SeedSafety.obstacle(primary.withTerm(1L << 40), Scene.host(3), id, Scene.HEAD, true))
        .contains("the backups end before the last promotion");
  }

  private static Decision decide(Scene scene, boolean containerRuns) {
    Snapshot set = scene.snapshot();
    List<Pod> pods =
        set.pods().stream().map(it -> it.withSeed(new Pod.Seed(containerRuns, ""))).toList();
    return Reconciler.decide(
        SeedAdmission.withRequests(set.withPods(pods), pod -> pod.ordinal() == 2),
        POLICY,
        Instant.EPOCH);
  }

  private static Scene withFourth(Member member) {
    return Scene.wholeSetOf(3).replicas(4).pod(3).member(member);
  }

  private static Member hidden(long delay) {
    return new Member(3, Scene.host(3), 0, 0, true, delay, false, false, Map.of(), Map.of());
  }

  private static void refuses(Scene scene, int ordinal, String why) {
    assertThat(answer(scene, ordinal).orElseThrow())
        .isInstanceOfSatisfying(SeedAnswer.Refused.class, it -> assertThat(it.why()).contains(why));
  }

  private static Optional<SeedAnswer> answer(Scene scene, int ordinal) {
    Snapshot set = scene.snapshot();
    return SeedAdmission.answer(set, POLICY, set.pod(ordinal).orElseThrow(), Set.of());
  }
}
