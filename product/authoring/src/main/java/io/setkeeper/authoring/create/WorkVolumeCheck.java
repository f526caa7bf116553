package io.setkeeper.authoring.create;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.template.BackupDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * The check of the StorageClass of the backups' work volume. Each pod gets a new one, which
 * Kubernetes does not place beside the pod's data.
 *
 * @param classes lists the cluster's StorageClasses
 */
record WorkVolumeCheck(Supplier<List<JsonNode>> classes, List<JsonNode> nodes) {
  private static final String REMEDY =
      "Give the volume %s a StorageClass with %s: set its storageClassName, or the chart's backup.workVolume.className";

  List<Diagnostic> findings(DeclaredSet set) {
    Optional<? extends JsonNode> volume =
        set.template()
            .backup()
            .flatMap(it -> BackupDisk.workVolume(set.pod(), it.tree()))
            .filter(it -> it.has("ephemeral"));
    Optional<JsonNode> found =
        volume.flatMap(it -> classOf(it.at("/ephemeral/volumeClaimTemplate")));
    if (found.isEmpty()) {
      return List.of();
    }
    JsonNode storageClass = found.get();
    String name = Json.text(volume.orElseThrow(), "name");
    List<Diagnostic> all = new ArrayList<>();
    if (picksAnyZone(storageClass)) {
      all.add(
          CheckCode.WORK_VOLUME.warning(
              set.item(),
              "StorageClass %s binds at once, so a zonal work volume can land in another zone than its member's data, and the pod then stays pending"
                  .formatted(Json.name(storageClass)),
              REMEDY.formatted(name, "volumeBindingMode: WaitForFirstConsumer")));
    }
    if (Json.text(storageClass, "reclaimPolicy").equals("Retain")) {
      all.add(
          CheckCode.WORK_VOLUME.warning(
              set.item(),
              "StorageClass %s retains its volumes, so each replaced pod leaves its work volume behind"
                  .formatted(Json.name(storageClass)),
              REMEDY.formatted(name, "reclaimPolicy: Delete")));
    }
    return List.copyOf(all);
  }

  private Optional<JsonNode> classOf(JsonNode pvc) {
    Optional<String> named = PvcStorageClasses.of(pvc);
    return classes.get().stream()
        .filter(it -> named.map(Json.name(it)::equals).orElse(PvcStorageClasses.isDefault(it)))
        .findFirst();
  }

  private boolean picksAnyZone(JsonNode storageClass) {
    long zones =
        nodes.stream()
            .map(it -> Json.text(it, "metadata", "labels", WellKnownKeys.ZONE))
            .filter(it -> !it.isEmpty())
            .distinct()
            .count();
    boolean hasOneTopology =
        Fields.objects(storageClass, "allowedTopologies").size() == 1
            && storageClass.path("allowedTopologies").findValues("values").stream()
                .allMatch(it -> it.size() == 1);
    return zones > 1
        && !hasOneTopology
        && !Json.text(storageClass, "volumeBindingMode").equals("WaitForFirstConsumer");
  }
}
