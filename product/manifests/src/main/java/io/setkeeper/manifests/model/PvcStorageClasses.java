package io.setkeeper.manifests.model;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The StorageClasses of PVCs. */
public final class PvcStorageClasses {
  private PvcStorageClasses() {}

  /**
   * The StorageClass that a PVC names; empty for the cluster's default. The annotation wins over
   * the field. An empty name means a volume without a class.
   */
  public static Optional<String> of(JsonNode pvc) {
    for (JsonNode named :
        List.of(
            Json.at(pvc, "metadata", "annotations", WellKnownKeys.BETA_STORAGE_CLASS),
            Json.at(pvc, "spec", "storageClassName"))) {
      if (named.isString()) {
        return Optional.of(named.asString());
      }
    }
    return Optional.empty();
  }

  /** The templates of all PVCs that the pods get. */
  public static List<ObjectNode> templates(JsonNode statefulSet) {
    List<ObjectNode> pvcs = new ArrayList<>(new StatefulSetObject(statefulSet).claimTemplates());
    for (ObjectNode volume : PodTemplate.of(statefulSet).volumes()) {
      if (Json.at(volume, "ephemeral", "volumeClaimTemplate") instanceof ObjectNode pvc) {
        pvcs.add(pvc);
      }
    }
    return pvcs;
  }

  /** Whether PVCs that name no class get this StorageClass. */
  public static boolean isDefault(JsonNode storageClass) {
    return Stream.of("storageclass", "storageclass.beta")
        .anyMatch(it ->
            Meta.annotation(storageClass, it + ".kubernetes.io/is-default-class").equals("true"));
  }
}
