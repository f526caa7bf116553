package io.setkeeper.sandbox.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.Yaml;
import io.setkeeper.sandbox.controller.Controllers.BudgetStatus;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class BudgetStatusTest {
  private static final List<ObjectNode> SETS =
      List.of(Yaml.parse("{metadata: {uid: set}, spec: {replicas: 5}}"));
  private static final List<ObjectNode> FOUR_READY =
      Stream.generate(() ->
              Yaml.parse(
                  """
                  metadata: {ownerReferences: [{uid: set, controller: true}]}
                  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
                  """))
          .limit(4)
          .toList();

  @Test
  void theCountReplacesTheStatusOfADumpAndIsWrittenOnce() {
    ObjectNode counted =
        counted(
            """
            metadata: {generation: 7}
            spec: {maxUnavailable: 2, selector: {}}
            status: {disruptedPods: {mongo-0: "2026-01-01T00:00:00Z"}}
            """);

    assertThat(Json.parse(counted.path("status").toString()))
        .isEqualTo(
            Yaml.parse(
                """
                {observedGeneration: 7, expectedPods: 5, desiredHealthy: 3, currentHealthy: 4,
                 disruptionsAllowed: 1}
                """));
    assertThat(BudgetStatus.decide(counted, FOUR_READY, SETS)).isEmpty();
  }

  @Test
  void aStoredBudgetWithAnInvalidLimitAllowsNoDisruption() {
    ObjectNode counted = counted("spec: {minAvailable: most, selector: {}}");

    assertThat(Json.number(counted, -1, "status", "disruptionsAllowed")).isZero();
  }

  private static ObjectNode counted(String budget) {
    List<Change> changes = BudgetStatus.decide(Yaml.parse(budget), FOUR_READY, SETS);
    assertThat(changes).hasSize(1);
    return ((Change.UpdateStatus) changes.getFirst()).object();
  }
}
