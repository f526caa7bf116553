package io.setkeeper.manifests.model;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The size to which maintenance has expanded the PVCs of a claim template. The template keeps the
 * size in the user's manifests, so whatever creates volumes from it must also read this annotation.
 */
public record ExpandedStorage(String claimTemplate, Quantity size) {
  /** The annotation of the StatefulSet, such as {@code data=150Gi}. */
  public static final String KEY = MaintenanceAnnotations.STATUS + "storage";

  /** Reads the annotation; empty unless it exceeds the size in the template. */
  public static Optional<ExpandedStorage> of(JsonNode statefulSet) {
    String[] parts = Meta.annotation(statefulSet, KEY).split("=", 2);
    return Quantity.parse(parts[parts.length - 1])
        .map(size -> new ExpandedStorage(parts[0], size))
        .filter(it -> it.exceedsTemplateOf(statefulSet));
  }

  public boolean exceedsTemplateOf(JsonNode statefulSet) {
    return templateIn(statefulSet).filter(this::exceeds).isPresent();
  }

  /** Whether a PVC or a claim template requests less. */
  public boolean exceeds(JsonNode pvc) {
    return Pvcs.findRequested(pvc).filter(it -> it.compareTo(size) < 0).isPresent();
  }

  /** Writes the size into the claim template of a StatefulSet, and returns that template. */
  public ObjectNode writeInto(ObjectNode statefulSet) {
    ObjectNode pvc = templateIn(statefulSet).orElseThrow();
    Json.with(pvc, "spec", "resources", "requests").put("storage", size.text());
    return pvc;
  }

  /** Writes the annotation. */
  public void annotate(ObjectNode statefulSet) {
    Json.with(statefulSet, "metadata", "annotations").put(KEY, toString());
  }

  /**
   * The PVCs of a StatefulSet's pods, in their order. The StatefulSet would create smaller ones
   * than the data needs, but it uses those that exist.
   */
  public Stream<ObjectNode> pvcs(ObjectNode statefulSet) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    ObjectNode template = writeInto(statefulSet.deepCopy());
    return IntStream.range(0, set.replicas())
        .mapToObj(index -> new Replica(statefulSet, set.firstOrdinal() + index).pvc(template));
  }

  /** The name of a pod's PVC. */
  public String pvcOf(String pod) {
    return claimTemplate + "-" + pod;
  }

  private Optional<ObjectNode> templateIn(JsonNode statefulSet) {
    return new StatefulSetObject(statefulSet)
        .claimTemplates().stream().filter(it -> Json.name(it).equals(claimTemplate)).findFirst();
  }

  /** The annotation's value. */
  @Override
  public String toString() {
    return claimTemplate + "=" + size;
  }
}
