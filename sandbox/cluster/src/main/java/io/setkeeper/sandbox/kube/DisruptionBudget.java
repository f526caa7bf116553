package io.setkeeper.sandbox.kube;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.sandbox.store.Selector;
import java.util.List;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A PodDisruptionBudget's count of its pods. A budget that can't be computed, such as one without a
 * limit, expects no pods and allows no disruption.
 *
 * @param expected the number of pods when none is missing
 * @param desired the number of pods that must stay healthy
 * @param healthy the number of pods that are ready and not terminating
 */
public record DisruptionBudget(long expected, long desired, long healthy) {
  /** Whether the budget applies to this pod. */
  public static boolean selects(JsonNode budget, ObjectNode pod) {
    return Json.namespace(budget).equals(Json.namespace(pod))
        && Selector.of(Json.at(budget, "spec", "selector")).test(pod);
  }

  /**
   * Counts the pods of a budget. A fixed {@code minAvailable} refers to the pods that exist. All
   * other limits refer to the replicas of their StatefulSets, so that a pod counts as unavailable
   * also while it is missing.
   */
  public static DisruptionBudget of(JsonNode budget, List<ObjectNode> pods, List<ObjectNode> sets) {
    List<ObjectNode> own = pods.stream().filter(pod -> selects(budget, pod)).toList();
    long healthy =
        own.stream()
            .filter(pod -> new PodObject(pod).isRunningAndReady() && !Json.terminating(pod))
            .count();
    long replicas =
        sets.stream()
            .filter(set -> own.stream().anyMatch(pod -> Meta.controlledBy(pod, set)))
            .mapToLong(set -> new StatefulSetObject(set).replicas())
            .sum();
    OptionalLong unavailable = pods(Json.at(budget, "spec", "maxUnavailable"), replicas);
    if (unavailable.isPresent()) {
      return new DisruptionBudget(
          replicas, Math.max(0, replicas - unavailable.getAsLong()), healthy);
    }
    JsonNode minAvailable = Json.at(budget, "spec", "minAvailable");
    OptionalLong available = pods(minAvailable, replicas);
    long expected = minAvailable.isNumber() ? own.size() : replicas;
    return available.isPresent()
        ? new DisruptionBudget(expected, available.getAsLong(), healthy)
        : new DisruptionBudget(0, 0, healthy);
  }

  /** A limit as a number of pods. A percentage is rounded up. */
  private static OptionalLong pods(JsonNode limit, long replicas) {
    String text = limit.asString("");
    if (limit.isNumber() && text.matches("\\d{1,9}")) {
      return OptionalLong.of(Long.parseLong(text));
    }
    return text.matches("\\d{1,3}%")
        ? OptionalLong.of(Math.ceilDiv(Long.parseLong(text.replace("%", "")) * replicas, 100))
        : OptionalLong.empty();
  }

  /** The number of healthy pods that may be evicted now. */
  public long allowed() {
    return expected == 0 ? 0 : Math.max(0, healthy - desired);
  }

  /** Whether the budget has all the healthy pods that it asks for. */
  public boolean isMet() {
    return desired > 0 && healthy >= desired;
  }
}
