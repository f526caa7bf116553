package io.setkeeper.sandbox.kube;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The fields of a pod that controllers need. */
public final class Pods {
  private Pods() {}

  /** The pod's {@code status.phase}; empty if it is not set yet. */
  public static String phase(JsonNode pod) {
    return Json.text(pod, "status", "phase");
  }

  /** Whether the condition of this type has the status True. */
  public static boolean condition(JsonNode pod, String type) {
    return Fields.objects(pod, "status", "conditions").stream()
        .anyMatch(c -> Json.text(c, "type").equals(type) && Json.text(c, "status").equals("True"));
  }

  /** Whether the pod is running and its Ready condition is True. */
  public static boolean ready(JsonNode pod) {
    return phase(pod).equals("Running") && condition(pod, "Ready");
  }

  /** Whether the pod has ended: its phase is Failed or Succeeded. */
  public static boolean ended(JsonNode pod) {
    return phase(pod).equals("Failed") || phase(pod).equals("Succeeded");
  }

  /** The pod's {@code status.podIP}, if it has one. */
  public static Optional<String> ip(JsonNode pod) {
    return Fields.optional(pod, "status", "podIP");
  }

  /** The names of the claims that the pod's volumes use. */
  public static List<String> claims(JsonNode pod) {
    return Fields.objects(pod, "spec", "volumes").stream()
        .flatMap(v -> Fields.optional(v, "persistentVolumeClaim", "claimName").stream())
        .toList();
  }

  /**
   * The seconds between SIGTERM and SIGKILL: from the deletion if it sets them, otherwise from the
   * pod's spec, otherwise 30.
   */
  public static int graceSeconds(ObjectNode pod) {
    int own = Fields.number(pod, 30, "spec", "terminationGracePeriodSeconds");
    return Fields.number(pod, own, "metadata", "deletionGracePeriodSeconds");
  }
}
