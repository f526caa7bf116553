package io.setkeeper.restore.repository;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.rule.PvcStorageClasses;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the user wants to be different from the lost StatefulSet, because the cluster is another
 * one. Pure.
 *
 * @param anyNode whether to drop all that chooses the pods' nodes
 */
public record Overrides(
    Optional<String> storageClass,
    Optional<String> sidecarImage,
    Optional<String> backupImage,
    boolean anyNode) {
  /** No difference. */
  public static final Overrides NONE =
      new Overrides(Optional.empty(), Optional.empty(), Optional.empty(), false);

  private static final List<String> OF_NODES =
      List.of(
          "nodeSelector",
          "affinity",
          "topologySpreadConstraints",
          "priorityClassName",
          "runtimeClassName",
          "schedulerName");

  /**
   * Changes a StatefulSet.
   *
   * @param isLocal whether it is for a sandbox, which has one class and one node
   */
  void applyTo(ObjectNode statefulSet, boolean isLocal) {
    PodEditor pod = PodEditor.of(statefulSet);
    pod.pod().sidecars().stream()
        .limit(1)
        .forEach(sidecar ->
            sidecarImage.ifPresent(image -> sidecar.tree().asObject().put("image", image)));
    pod.initContainers().items().stream()
        .filter(BackupContainer::installsProgram)
        .forEach(init -> backupImage.ifPresent(image -> init.put("image", image)));
    if (anyNode || isLocal) {
      pod.spec().remove(OF_NODES);
    }
    if (isLocal || storageClass.isPresent()) {
      for (ObjectNode pvc : PvcStorageClasses.templates(statefulSet)) {
        if (Json.at(pvc, "metadata", "annotations") instanceof ObjectNode annotations) {
          annotations.remove(WellKnownKeys.BETA_STORAGE_CLASS);
        }
        ObjectNode spec = Json.with(pvc, "spec");
        spec.remove(List.of("storageClassName", "selector", "dataSource", "dataSourceRef"));
        storageClass.filter(_ -> !isLocal).ifPresent(name -> spec.put("storageClassName", name));
      }
    }
  }
}
