package io.setkeeper.sandbox.kinds;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The default values of a pod's spec, in a Pod or in a pod template. */
final class PodSpecs {
  private static final int MODE_0644 = 420;

  private PodSpecs() {}

  static void defaults(ObjectNode spec) {
    Json.preset(spec, "restartPolicy", "Always");
    Json.preset(spec, "dnsPolicy", "ClusterFirst");
    Json.preset(spec, "schedulerName", "default-scheduler");
    Json.preset(spec, "terminationGracePeriodSeconds", 30);
    Json.with(spec, "securityContext");
    Fields.objects(spec, "containers").forEach(PodSpecs::container);
    Fields.objects(spec, "initContainers").forEach(PodSpecs::container);
    Fields.objects(spec, "volumes").forEach(PodSpecs::volume);
  }

  private static void container(ObjectNode container) {
    Json.preset(container, "terminationMessagePath", "/dev/termination-log");
    Json.preset(container, "terminationMessagePolicy", "File");
    Json.preset(container, "imagePullPolicy", pullPolicy(Json.text(container, "image")));
    Json.with(container, "resources");
    Fields.objects(container, "ports").forEach(port -> Json.preset(port, "protocol", "TCP"));
    for (ObjectNode variable : Fields.objects(container, "env")) {
      if (Json.at(variable, "valueFrom", "fieldRef") instanceof ObjectNode reference) {
        Json.preset(reference, "apiVersion", "v1");
      }
    }
    for (String probe : List.of("livenessProbe", "readinessProbe", "startupProbe")) {
      if (container.get(probe) instanceof ObjectNode given) {
        probe(given);
      }
    }
  }

  private static void probe(ObjectNode probe) {
    Json.preset(probe, "timeoutSeconds", 1);
    Json.preset(probe, "periodSeconds", 10);
    Json.preset(probe, "successThreshold", 1);
    Json.preset(probe, "failureThreshold", 3);
    if (probe.get("httpGet") instanceof ObjectNode get) {
      Json.preset(get, "scheme", "HTTP");
      Json.preset(get, "path", "/");
    }
  }

  private static void volume(ObjectNode volume) {
    if (volume.size() == 1) {
      Json.with(volume, "emptyDir");
    }
    for (String source : List.of("configMap", "secret", "projected", "downwardAPI")) {
      if (volume.get(source) instanceof ObjectNode given) {
        Json.preset(given, "defaultMode", MODE_0644);
      }
    }
    if (volume.get("hostPath") instanceof ObjectNode path) {
      Json.preset(path, "type", "");
    }
  }

  /**
   * The default pull policy: Always for the tag {@code latest}, whether given or implied, and
   * IfNotPresent for all others.
   */
  private static String pullPolicy(String image) {
    String name = image.substring(image.lastIndexOf('/') + 1);
    boolean fixed = name.contains("@") || (name.contains(":") && !name.endsWith(":latest"));
    return fixed ? "IfNotPresent" : "Always";
  }
}
