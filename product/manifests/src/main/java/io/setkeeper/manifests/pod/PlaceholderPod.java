package io.setkeeper.manifests.pod;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The builder of a pod that only takes part in scheduling, pulls images, or tests a connection. It
 * has mongod's image and security context, so it is admitted where the members are. It has none of
 * their labels, variables, mounts or tokens, and preempts no other pod.
 *
 * @param topologyKey the label of the nodes by which pods are kept apart
 * @param lifetime when the pod ends by itself
 */
public record PlaceholderPod(JsonNode statefulSet, String topologyKey, Duration lifetime) {
  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
  private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

  private static final List<String> ADMISSION =
      List.of(
          "serviceAccountName",
          "securityContext",
          "imagePullSecrets",
          "runtimeClassName",
          "nodeSelector",
          "tolerations");

  private static final List<String> SCHEDULING =
      List.of("affinity", "topologySpreadConstraints", "schedulerName", "resources");

  /**
   * A pod that keeps a member's next pod, and the trial pods, away from the topology of a node. It
   * bypasses the scheduler, which would refuse it while that member is still there.
   */
  public ObjectNode blocker(String name, String node, String member) {
    ObjectNode pod = pod(name, ADMISSION);
    ObjectNode spec = Json.with(pod, "spec").put("nodeName", node);
    spec.putArray("containers").add(small("idle"));
    repel(spec, WellKnownKeys.POD_NAME, member);
    repel(spec, Labels.TRIAL_OF, Json.name(statefulSet));
    fitAutopilot(spec);
    return pod;
  }

  /** The same blocker without requests, which the kubelet admits on a node that has none left. */
  public ObjectNode blockerForFullNode(String name, String node, String member) {
    ObjectNode pod = blocker(name, node, member);
    ObjectNode spec = Json.with(pod, "spec");
    ObjectNode requests =
        Json.with(Fields.objects(spec, "containers").getFirst(), "resources", "requests");
    List.copyOf(requests.propertyNames()).forEach(it -> requests.put(it, "0"));
    fitAutopilot(spec);
    return pod;
  }

  /**
   * A pod that fits where a member does, and not beside another trial pod.
   *
   * @param pvcs they restrict its node, but are not mounted
   * @param topologies for each of its other volumes, the node selector terms of which one must
   *     match
   */
  public ObjectNode trial(String name, List<String> pvcs, List<List<ObjectNode>> topologies) {
    ObjectNode pod = pod(name, Stream.concat(ADMISSION.stream(), SCHEDULING.stream()).toList());
    Json.with(pod, "metadata", "labels").put(Labels.TRIAL_OF, Json.name(statefulSet));
    ObjectNode spec = Json.with(pod, "spec");
    for (Container it : PodTemplate.of(statefulSet).allContainers()) {
      ObjectNode copy = it.tree().deepCopy().asObject();
      Json.list(spec, it.list())
          .add(sleeping(copy.retain("name", "resources", "ports", "restartPolicy")));
    }
    for (String pvc : pvcs) {
      ObjectNode volume = PodEditor.named("volume-" + pvcs.indexOf(pvc));
      volume.putObject("persistentVolumeClaim").put("claimName", pvc);
      Json.list(spec, "volumes").add(volume);
    }
    topologies.stream().filter(terms -> !terms.isEmpty()).forEach(terms -> restrict(spec, terms));
    repel(spec, Labels.TRIAL_OF, Json.name(statefulSet));
    fitAutopilot(spec);
    return pod;
  }

  /**
   * A pod whose containers pull these images as a member would, and exit. It prefers the node of a
   * member, which then has them. Its label names no set, so {@code spread} leaves it alone.
   */
  public ObjectNode imageCheck(String name, List<String> images, String member) {
    ObjectNode pod = running(name, List.of());
    ObjectNode spec = Json.with(pod, "spec");
    ObjectNode affinity = Json.with(spec, "affinity");
    spec.remove("containers");
    ObjectNode preference =
        Json.list(Json.with(affinity, "podAffinity"), PREFERRED).addObject().put("weight", 100);
    select(Json.with(preference, "podAffinityTerm"), WellKnownKeys.POD_NAME, member);
    for (String image : images) {
      ObjectNode container = small("image-" + images.indexOf(image)).put("image", image);
      container.putArray("command").add("true");
      Json.list(spec, "containers").add(container);
    }
    return pod;
  }

  /**
   * A pod that runs one short command. Its label names no set, so {@code spread} leaves it alone.
   */
  public ObjectNode running(String name, List<String> command) {
    ObjectNode pod =
        pod(
            name,
            Stream.concat(ADMISSION.stream(), Stream.of("affinity", "schedulerName")).toList());
    Json.with(pod, "metadata", "labels").put(Labels.PLACEHOLDER_OF, "");
    ObjectNode spec = Json.with(pod, "spec").put("restartPolicy", "Never");
    Json.with(spec, "affinity").retain("nodeAffinity");
    ObjectNode container = small("command");
    command.forEach(container.putArray("command")::add);
    spec.putArray("containers").add(container);
    return pod;
  }

  /**
   * GKE Autopilot refuses a pod with required anti-affinity that requests less than 500m of CPU.
   */
  private void fitAutopilot(ObjectNode spec) {
    List<ObjectNode> containers = Fields.objects(spec, "containers");
    double cpus =
        containers.stream()
            .flatMap(it -> Quantity.exact(Json.text(it, "resources", "requests", "cpu")).stream())
            .mapToDouble(BigDecimal::doubleValue)
            .sum();
    if (EvictionAnnotations.isAutopilot(statefulSet) && cpus < 0.5) {
      Json.with(containers.getFirst(), "resources", "requests").put("cpu", "500m");
      Json.with(containers.getFirst(), "resources", "limits").put("cpu", "500m");
    }
  }

  /** It names each resource, so that no default of a LimitRange makes it large. */
  private ObjectNode small(String name) {
    ObjectNode resources = Json.object();
    resources
        .putObject("requests")
        .put("cpu", "50m")
        .put("memory", "32Mi")
        .put("ephemeral-storage", "16Mi");
    resources.set("limits", resources.get("requests").deepCopy());
    return sleeping(PodEditor.named(name).set("resources", resources));
  }

  private ObjectNode pod(String name, List<String> fields) {
    ObjectNode pod = Meta.create("v1", "Pod", Json.namespace(statefulSet), name);
    Json.with(pod, "metadata", "labels")
        .put(Labels.PLACEHOLDER_OF, Json.name(statefulSet))
        .put(WellKnownKeys.ISTIO_INJECT, "false");
    Json.with(pod, "metadata", "annotations").put(WellKnownKeys.LINKERD_INJECT, "disabled");
    Json.list(Json.with(pod, "metadata"), "ownerReferences")
        .add(Meta.reference(statefulSet, false));
    ObjectNode spec = PodTemplate.of(statefulSet).spec().deepCopy().asObject().retain(fields);
    // If the image has no sleep, the pod keeps its place while the kubelet tries again.
    spec.put("restartPolicy", "OnFailure")
        .put("automountServiceAccountToken", false)
        .put("enableServiceLinks", false)
        .put("terminationGracePeriodSeconds", 0)
        .put("activeDeadlineSeconds", lifetime.toSeconds());
    return pod.set("spec", spec);
  }

  private ObjectNode sleeping(ObjectNode container) {
    JsonNode mongod = PodTemplate.of(statefulSet).server().orElseThrow().container().tree();
    container.setAll(
        mongod.deepCopy().asObject().retain("image", "imagePullPolicy", "securityContext"));
    container.putArray("command").add("sleep").add(Long.toString(lifetime.toSeconds()));
    return container;
  }

  private void repel(ObjectNode spec, String label, String value) {
    select(
        Json.list(Json.with(spec, "affinity", "podAntiAffinity"), REQUIRED).addObject(),
        label,
        value);
  }

  private void select(ObjectNode term, String label, String value) {
    Json.with(term.put("topologyKey", topologyKey), "labelSelector", "matchLabels")
        .put(label, value);
  }

  /** A node must match one term of a list, so two lists become the list of all their pairs. */
  private static void restrict(ObjectNode spec, List<ObjectNode> terms) {
    ObjectNode required = Json.with(spec, "affinity", "nodeAffinity", REQUIRED);
    List<ObjectNode> own = Fields.objects(required, "nodeSelectorTerms");
    ArrayNode pairs = required.putArray("nodeSelectorTerms");
    for (ObjectNode first : own.isEmpty() ? List.of(Json.object()) : own) {
      for (ObjectNode second : terms) {
        ObjectNode pair = first.deepCopy();
        for (String list : second.propertyNames()) {
          Json.list(pair, list).addAll(Fields.objects(second, list));
        }
        pairs.add(pair);
      }
    }
  }
}
