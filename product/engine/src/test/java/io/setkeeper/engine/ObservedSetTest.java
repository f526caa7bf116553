package io.setkeeper.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.StuckPod;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The stuck pod of a set whose pods are being replaced, from revision a to c. */
class ObservedSetTest {
  private static ObjectNode pod(int ordinal, String revision, boolean isReady) {
    return Json.parse(
        """
        {"metadata": {"name": "db-%d", "uid": "pod-%d", "ownerReferences": [{"uid": "db"}],
                      "labels": {"controller-revision-hash": "%s"}},
         "status": {"conditions": [{"type": "Ready", "status": "%s"}]}}
        """
            .formatted(ordinal, ordinal, revision, isReady ? "True" : "False"));
  }

  private static ObservedSet with(JsonNode... pods) {
    ObservedSet seen = FakeSet.example();
    seen.statefulSet().withObject("/status").put("updateRevision", "c");
    return new ObservedSet(
        seen.statefulSet(), seen.container(), seen.snapshot(), seen.status(), List.of(pods));
  }

  @ParameterizedTest
  @CsvSource({"a, FORMER", "b, GIVEN_UP", "c, PRESENT"})
  void theOnlyPodThatIsNotReadyIsStuck(String revision, StuckPod.Template template) {
    assertThat(with(pod(0, "a", true), pod(1, revision, false)).forPlan().stuck())
        .contains(new StuckPod("db-1", template, false, false));
  }

  @Test
  void aTerminatingPodCountsAsNotReady() {
    ObjectNode ending = pod(0, "a", true);
    ending.withObject("/metadata").put("deletionTimestamp", "2026-01-01T00:00:00Z");

    assertThat(with(ending).forPlan().stuck())
        .contains(new StuckPod("db-0", StuckPod.Template.FORMER, true, false));
    assertThat(with(ending, pod(1, "b", false)).forPlan().stuck()).isEmpty();
  }

  @Test
  void aPodOfAnotherStatefulSetIsNotStuck() {
    ObjectNode other = pod(0, "b", false);
    other.withObject("/metadata/ownerReferences/0").put("uid", "another");

    assertThat(with(other).forPlan().stuck()).isEmpty();
  }

  @Test
  void noPodIsStuckUntilTheControllerHasSeenTheTemplate() {
    ObservedSet set = with(pod(0, "b", false));
    set.statefulSet().withObject("/metadata").put("generation", 2);

    assertThat(set.forPlan().stuck()).isEmpty();
  }

  @Test
  void theDeletionNamesThePodThatWasReadSoItsSuccessorStays() {
    String request = "DELETE /api/v1/namespaces/shop/pods/db-1";
    try (ProcedureFixture fixture = new ProcedureFixture()) {
      fixture.api().with(request, "{}");

      fixture.patches().deletePod(with(pod(0, "a", true), pod(1, "b", false)), "db-1");

      assertThat(fixture.requests("DELETE"))
          .containsExactly(request + " {\"preconditions\":{\"uid\":\"pod-1\"}}");
    }
  }

  @Test
  void aPodThatItsControllerHasDeletedMeanwhileIsNoFailure() {
    try (ProcedureFixture fixture = new ProcedureFixture()) {
      fixture.patches().deletePod(with(pod(0, "a", true)), "db-0");

      assertThat(fixture.requests("DELETE")).hasSize(1);
    }
  }

  @Test
  void anOperationDoesNotWaitForASetThatIsStoppedOrPaused() {
    StepReason why = RollOutReason.SET_NOT_HEALTHY.with("No primary");
    try (ProcedureFixture own = new ProcedureFixture()) {
      FakeSet db = new FakeSet(own, "db", 3);
      assertThat(db.read().waiting(why)).isEqualTo(new StepResult.Waiting(why));

      StatefulSetView paused =
          new StatefulSetView.Known(
              "shop", "db", 3, 0, false, true, AnnotationSpec.NONE.withPaused(true));
      assertThat(db.read(FakeSet.NO_MEMBERS.withStatefulSet(paused)).waiting(why))
          .isEqualTo(StepResult.Blocked.unhealthy(OperationReason.PAUSED.with("db")));

      db.statefulSet.withObject("/spec").put("replicas", 0);
      assertThat(db.read().waiting(why))
          .isEqualTo(StepResult.Blocked.unhealthy(OperationReason.STOPPED.with("db")));
    }
  }
}
