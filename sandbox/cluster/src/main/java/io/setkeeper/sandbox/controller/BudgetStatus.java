package io.setkeeper.sandbox.controller;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.kube.DisruptionBudget;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The controller that publishes each PodDisruptionBudget's count in its status. */
final class BudgetStatus {
  private BudgetStatus() {}

  /** The changes that are due now. */
  static List<Change> decide(ObjectNode budget, List<ObjectNode> pods, List<ObjectNode> sets) {
    DisruptionBudget count = DisruptionBudget.of(budget, pods, sets);
    ObjectNode changed = budget.deepCopy();
    changed
        .putObject("status")
        .put("observedGeneration", Json.number(budget, 1, "metadata", "generation"))
        .put("expectedPods", count.expected())
        .put("desiredHealthy", count.desired())
        .put("currentHealthy", count.healthy())
        .put("disruptionsAllowed", count.allowed());
    return Json.same(changed, budget) ? List.of() : List.of(new Change.UpdateStatus(changed));
  }
}
