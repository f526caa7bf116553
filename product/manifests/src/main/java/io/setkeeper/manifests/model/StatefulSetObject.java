package io.setkeeper.manifests.model;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A read-only view of a StatefulSet. A field that is missing has the API server's default. */
public record StatefulSetObject(JsonNode tree) {

  /** The ordinal in {@code <prefix>-<ordinal>}, as the names of pods and PVCs have it. */
  public static OptionalInt ordinal(String name, String prefix) {
    String digits = name.startsWith(prefix + "-") ? name.substring(prefix.length() + 1) : "";
    return digits.matches("0|[1-9][0-9]{0,8}")
        ? OptionalInt.of(Integer.parseInt(digits))
        : OptionalInt.empty();
  }

  public String name() {
    return Json.name(tree);
  }

  /** The name of the sharded cluster whose label the StatefulSet has. */
  public Optional<String> cluster() {
    return Optional.of(Json.text(tree, "metadata", "labels", Labels.CLUSTER))
        .filter(name -> !name.isEmpty());
  }

  /** Its sharded cluster or else itself, as a command names it: {@code cluster/shop}. */
  public String deployment() {
    return cluster().map("cluster/"::concat).orElse("statefulset/" + name());
  }

  /** The number of pods that the StatefulSet wants. */
  public int replicas() {
    return Fields.number(tree, 1, "spec", "replicas");
  }

  /** The ordinal of the first pod. */
  public int firstOrdinal() {
    return Fields.number(tree, 0, "spec", "ordinals", "start");
  }

  /** The name of the governing Service; empty if none is named. */
  public String service() {
    return Json.text(tree, "spec", "serviceName");
  }

  /** The domain of the pods' names, as the sidecar's variable has it, or else the usual one. */
  public String domain() {
    return template(ConfigMaps.NONE).sidecars().stream()
        .flatMap(sidecar -> sidecar.variable("KUBERNETES_CLUSTER_DOMAIN").stream())
        .findFirst()
        .orElse("cluster.local");
  }

  /** The labels by which the StatefulSet selects its pods. */
  public Map<String, String> selector() {
    return Fields.strings(tree, "spec", "selector", "matchLabels");
  }

  /** What the pods run. */
  public PodTemplate template(ConfigMaps configMaps) {
    return new PodTemplate(tree.at(PodPaths.POD), configMaps);
  }

  /** The whole pod template, with its metadata. */
  public JsonNode templateTree() {
    return tree.at(PodPaths.TEMPLATE);
  }

  /** The labels that its pods get. */
  public Map<String, String> podLabels() {
    return Meta.labels(templateTree());
  }

  /** An annotation that its pods get; empty if there is none. */
  public String podAnnotation(String key) {
    return Meta.annotation(templateTree(), key);
  }

  public List<ObjectNode> claimTemplates() {
    return Fields.objects(tree, "spec", "volumeClaimTemplates");
  }

  /**
   * Whether an object, such as a pod, names this StatefulSet as an owner. A placeholder pod does
   * that only to be deleted with it, and does not count.
   */
  public boolean owns(JsonNode object) {
    return !Meta.labels(object).containsKey(Labels.PLACEHOLDER_OF)
        && Meta.owners(object).stream().anyMatch(it -> Json.text(it, "uid").equals(Json.uid(tree)));
  }

  /** Whether the status describes the present spec. */
  public boolean isSeenByController() {
    return Fields.number(tree, 0, "status", "observedGeneration")
        >= Fields.number(tree, 0, "metadata", "generation");
  }

  /** The revision that all pods had when the last rollout was complete. */
  public String currentRevision() {
    return Json.text(tree, "status", "currentRevision");
  }

  /** The revision of the template that the controller has seen last. */
  public String updateRevision() {
    return Json.text(tree, "status", "updateRevision");
  }

  /** The number of pods that have the {@link #updateRevision}. */
  public int updatedReplicas() {
    return Fields.number(tree, 0, "status", "updatedReplicas");
  }
}
