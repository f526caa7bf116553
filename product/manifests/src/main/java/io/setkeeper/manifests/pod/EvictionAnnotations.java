package io.setkeeper.manifests.pod;

import io.setkeeper.manifests.json.Json;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * The annotations with which Karpenter and the Cluster Autoscaler don't evict a pod to remove its
 * node. They are for work that would have to start again, such as a restore.
 */
public final class EvictionAnnotations {
  public static final String KARPENTER = "karpenter.sh/do-not-disrupt";
  private static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";

  public static final Map<String, String> ALL =
      Collections.unmodifiableMap(new TreeMap<>(Map.of(KARPENTER, "true", SAFE_TO_EVICT, "false")));

  private EvictionAnnotations() {}

  /**
   * Those that a pod may have. GKE Autopilot takes {@code safe-to-evict} for a request for an
   * extended run time, which it does not offer with Spot, compute classes or inter-pod affinity.
   *
   * @param member the members' StatefulSet or one of their pods, which Autopilot annotates
   */
  public static Map<String, String> forPod(JsonNode spec, JsonNode member) {
    String placement = spec.path("nodeSelector").toString() + spec.path("affinity");
    Map<String, String> allowed = new TreeMap<>(ALL);
    if (isAutopilot(member)
        && placement.matches(".*(gke-spot|compute-class|pod(Anti)?Affinity).*")) {
      allowed.remove(SAFE_TO_EVICT);
    }
    return allowed;
  }

  /** Whether GKE Autopilot has admitted this StatefulSet or pod. */
  static boolean isAutopilot(JsonNode member) {
    return Json.at(member, "metadata", "annotations").propertyNames().stream()
        .anyMatch(it -> it.startsWith("autopilot.gke.io/"));
  }
}
