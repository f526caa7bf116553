package io.setkeeper.sandbox.api;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.kube.DisruptionBudget;
import io.setkeeper.sandbox.store.DeleteOptions;
import io.setkeeper.sandbox.store.Mode;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.Reason;
import io.setkeeper.sandbox.store.ResourceType;
import io.setkeeper.sandbox.store.Served;
import io.setkeeper.sandbox.store.StatusException;
import java.io.IOException;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code eviction} subresource: a deletion that the pod's disruption budget must allow. */
record Evictions(ObjectStore store) {
  private static final int CREATED = 201;
  private static final String KIND = "Eviction";
  private static final Served V1 = Served.of("policy", "v1");
  private static final Served V1BETA1 = Served.of("policy", "v1beta1");

  void create(Exchange exchange, Target target) throws IOException {
    ObjectNode sent = Changes.required(exchange);
    Served served = Json.text(sent, "apiVersion").equals(V1BETA1.apiVersion()) ? V1BETA1 : V1;
    Codec.demand(sent, KIND, served);
    Strictness.check(exchange, KIND, served, sent);
    Codec.place(target, Json.with(sent, "metadata"));
    JsonNode options = sent.path("deleteOptions");
    evict(target, Queries.delete(exchange, options), Queries.mode(exchange, options));
    exchange.send(CREATED, Statuses.success(CREATED));
  }

  /**
   * A drain asks for all its pods at once. So evictions take turns, and each counts the pods
   * itself: the budget's status may not show the previous eviction yet.
   */
  private synchronized void evict(Target target, DeleteOptions options, Mode mode) {
    ObjectNode pod = store.get(Kinds.POD, target.namespace(), target.name());
    if (!Json.terminating(pod)
        && !new PodObject(pod).hasEnded()
        && !new PodObject(pod).phase().equals("Pending")) {
      askBudget(pod);
    }
    DeleteOptions thisPod = options.onlyUid(options.uid().orElse(Json.uid(pod)));
    store.delete(Kinds.POD, target.namespace(), target.name(), thisPod, mode);
  }

  private void askBudget(ObjectNode pod) {
    List<ObjectNode> budgets =
        beside(pod, Kinds.POD_DISRUPTION_BUDGET).stream()
            .filter(budget -> DisruptionBudget.selects(budget, pod))
            .toList();
    if (budgets.size() > 1) {
      throw StatusException.of(
          Reason.INTERNAL_ERROR,
          "This pod has more than one PodDisruptionBudget, which the eviction subresource does not"
              + " support.");
    }
    if (!budgets.isEmpty() && !allows(budgets.getFirst(), pod)) {
      throw StatusException.of(
          Reason.TOO_MANY_REQUESTS,
          "Cannot evict pod as it would violate the pod's disruption budget.");
    }
  }

  private boolean allows(ObjectNode budget, ObjectNode pod) {
    DisruptionBudget count =
        DisruptionBudget.of(budget, beside(pod, Kinds.POD), beside(pod, Kinds.STATEFUL_SET));
    boolean unreadyMayGo =
        count.isMet()
            || Json.text(budget, "spec", "unhealthyPodEvictionPolicy").equals("AlwaysAllow");
    return count.allowed() > 0 || (unreadyMayGo && !new PodObject(pod).isRunningAndReady());
  }

  private List<ObjectNode> beside(ObjectNode pod, ResourceType type) {
    return store.all(type, Json.namespace(pod));
  }
}
