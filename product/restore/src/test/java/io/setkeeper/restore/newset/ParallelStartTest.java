package io.setkeeper.restore.newset;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.ResumeReason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class ParallelStartTest {
  private static final RestoreState STATE =
      new RestoreState(
          "1",
          RestoreState.Mode.NEW_SET,
          "old",
          "statefulset/db",
          "shop",
          Instant.EPOCH,
          List.of(),
          List.of(),
          Map.of());

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final ParallelStart start = new ParallelStart(new StartedRestore(fixture.kube(), STATE));
  private final ObjectNode set =
      Json.parse(
          """
          {"apiVersion": "apps/v1", "kind": "StatefulSet",
           "metadata": {"name": "db", "namespace": "shop", "uid": "set", "generation": 1},
           "spec": {"replicas": 3, "ordinals": {"start": 4}, "serviceName": "hosts",
             "selector": {"matchLabels": {"app": "db"}},
             "template": {"metadata": {"labels": {"app": "db"}}, "spec": {}},
             "volumeClaimTemplates": [{"metadata": {"name": "data"}}]},
           "status": {"observedGeneration": 1, "updateRevision": "db-a"}}
          """);

  @Test
  void theOtherPodsBelongToTheStatefulSetAndNeedNoRollout() {
    fixture.store("shop", List.of(STATE.marked(set)));
    fixture.create(Kind.PERSISTENT_VOLUME_CLAIM, "shop", "data-db-5", "{}");

    assertThat(List.of(start.run("db"), start.run("db")))
        .containsOnly(new StepResult.Done(List.of()));

    assertThat(names(Kind.POD)).containsExactly("db-5", "db-6");
    assertThat(names(Kind.PERSISTENT_VOLUME_CLAIM)).containsExactly("data-db-5", "data-db-6");
    JsonNode pod = fixture.kube().list(Kind.POD, "shop").getFirst();
    assertThat(Meta.controlledBy(pod, set)).isTrue();
    assertThat(Meta.labels(pod))
        .containsEntry(PodObject.REVISION, "db-a")
        .containsEntry("app", "db");
    assertThat(pod.findValuesAsString("claimName")).containsExactly("data-db-5");
    assertThat(Json.text(pod, "spec", "subdomain")).isEqualTo("hosts");
  }

  @Test
  void itWaitsUntilTheControllerHasNamedTheRevision() {
    fixture.store("shop", List.of(STATE.marked(set.without("status"))));

    assertThat(start.run("db")).isInstanceOf(StepResult.Waiting.class);
    assertThat(names(Kind.POD)).isEmpty();
  }

  @Test
  void aStatefulSetThatTheRestoreDidNotCreateGetsNoPods() {
    fixture.store("shop", List.of(set));

    assertThat(start.run("db")).isEqualTo(new StepResult.Done(List.of()));
    assertThat(fixture.requests("POST")).isEmpty();
  }

  @Test
  void withoutThePermissionTheRestoreContinuesOneMemberAtATime() {
    fixture.store("shop", List.of(STATE.marked(set)));
    fixture.api().forbidding("POST " + ProcedureFixture.PODS, "pods is forbidden");

    assertThat(((StepResult.Done) start.run("db")).summary())
        .extracting(StepReason::code)
        .containsExactly(ResumeReason.ONE_AT_A_TIME);
  }

  private List<String> names(Kind kind) {
    return fixture.kube().list(kind, "shop").stream().map(Json::name).toList();
  }
}
