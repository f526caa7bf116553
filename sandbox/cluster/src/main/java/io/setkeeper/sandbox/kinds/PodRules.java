package io.setkeeper.sandbox.kinds;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.sandbox.store.Causes;
import io.setkeeper.sandbox.store.Rules;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The rules for Pods. */
final class PodRules implements Rules {
  private static final long TOLERATION_SECONDS = 300;

  @Override
  public void onCreate(ObjectNode pod) {
    ObjectNode spec = Json.with(pod, "spec");
    Json.preset(spec, "serviceAccountName", "default");
    Json.preset(spec, "serviceAccount", Json.text(spec, "serviceAccountName"));
    Json.preset(spec, "enableServiceLinks", true);
    Json.preset(spec, "priority", 0);
    Json.preset(spec, "preemptionPolicy", "PreemptLowerPriority");
    ArrayNode tolerations = Json.list(spec, "tolerations");
    for (String taint : List.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")) {
      if (tolerations.valueStream().noneMatch(t -> Json.text(t, "key").equals(taint))) {
        tolerations
            .addObject()
            .put("key", taint)
            .put("operator", "Exists")
            .put("effect", "NoExecute")
            .put("tolerationSeconds", TOLERATION_SECONDS);
      }
    }
    ObjectNode status = pod.putObject("status");
    status.put("phase", "Pending").put("qosClass", qualityOfService(spec));
  }

  /**
   * The QoS class: Burstable or BestEffort. Guaranteed, which requires limits equal to requests
   * everywhere, is never assigned, because the sandbox limits nothing.
   */
  private static String qualityOfService(ObjectNode spec) {
    boolean asks =
        Fields.objects(spec, "containers").stream()
            .anyMatch(container ->
                !Json.at(container, "resources", "requests").isEmpty()
                    || !Json.at(container, "resources", "limits").isEmpty());
    return asks ? "Burstable" : "BestEffort";
  }

  @Override
  public void defaults(ObjectNode pod) {
    PodSpecs.defaults(Json.with(pod, "spec"));
  }

  @Override
  public void validate(ObjectNode pod, Causes causes) {
    new PodSpecCheck("spec", causes).check(Json.at(pod, "spec"), Set.of());
  }

  @Override
  public void validateUpdate(ObjectNode now, ObjectNode before, Causes causes) {
    if (!Json.same(fixed(now), fixed(before))) {
      causes.forbidden(
          "spec",
          "pod updates may not change fields other than `spec.containers[*].image`,"
              + "`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations`"
              + " (only additions to existing tolerations),`spec.terminationGracePeriodSeconds`"
              + " (allow it to be set to 1 if it was previously negative)");
    }
    String node = Json.text(before, "spec", "nodeName");
    if (!node.isEmpty()) {
      causes.immutable(
          "spec.nodeName", Json.at(now, "spec", "nodeName"), Json.at(before, "spec", "nodeName"));
    }
  }

  /**
   * The spec without the fields that may change. The node name is checked separately, because it
   * may be set once.
   */
  private static ObjectNode fixed(ObjectNode pod) {
    ObjectNode spec = Json.with(pod.deepCopy(), "spec");
    spec.remove(List.of("activeDeadlineSeconds", "tolerations", "nodeName"));
    for (String list : List.of("containers", "initContainers")) {
      Fields.objects(spec, list).forEach(container -> container.remove("image"));
    }
    return spec;
  }

  /**
   * The grace period of a pod. It is 0 for a pod that has no node or has ended, because no process
   * is left to wait for.
   */
  @Override
  public long graceSeconds(ObjectNode pod) {
    PodObject view = new PodObject(pod);
    return view.hasEnded() || view.node().isEmpty() ? 0 : view.specifiedGrace().toSeconds();
  }
}
