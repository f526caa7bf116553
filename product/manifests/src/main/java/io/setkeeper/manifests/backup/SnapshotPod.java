package io.setkeeper.manifests.backup;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.AuxiliaryPod;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.ServiceAccountToken;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The spec of the pod that saves and verifies a snapshot: the member's backup container, with the
 * snapshot's volume in the place of the member's. Pure.
 *
 * <p>It comes from the running pod, not from the StatefulSet. So it has the image of the mongod
 * that wrote the files, and what webhooks have added for a cloud identity.
 *
 * @param member the spec of the member's pod
 * @param backup its backup container
 * @param data the name of the volume with the member's data
 */
record SnapshotPod(JsonNode member, ObjectNode backup, String data) {

  /** The priority is not among them: this pod must not displace another one. */
  private static final List<String> INHERITED =
      List.of(
          "serviceAccountName",
          "securityContext",
          "imagePullSecrets",
          "nodeSelector",
          "tolerations",
          "schedulerName",
          "runtimeClassName",
          "hostUsers",
          "hostAliases",
          "dnsPolicy",
          "dnsConfig",
          "enableServiceLinks");

  /** Empty if the pod has no backup container that mounts the data. */
  static Optional<SnapshotPod> of(JsonNode member) {
    return PodTemplate.ofSpec(member)
        .backup()
        .flatMap(backup ->
            volumeAt(member, backup, backup.variable("SETKEEPER_BACKUP_DATA").orElse("/data/db"))
                .map(it -> new SnapshotPod(member, backup.tree().asObject(), it)));
  }

  private static Optional<String> volumeAt(JsonNode pod, Container container, String path) {
    return PodTemplate.ofSpec(pod).mount(container, path).map(it -> name(it.mount()));
  }

  /** The name of the PVC with the member's data; empty if the volume is of another kind. */
  Optional<String> pvc() {
    return PodTemplate.ofSpec(member)
        .volume(data)
        .flatMap(it -> Fields.optional(it, "persistentVolumeClaim", "claimName"));
  }

  ObjectNode spec(String pvc, List<String> arguments) {
    ObjectNode spec = member.deepCopy().asObject().retain(INHERITED);
    spec.put("restartPolicy", "Never").put(ServiceAccountToken.AUTOMOUNT, false);
    spec.putObject("affinity").set("nodeAffinity", nodeAffinity());
    PodEditor editor = PodEditor.of(PodTemplate.ofSpec(spec));
    editor.initContainers().set(initContainers());
    PodTemplate.ofSpec(member).volumes().forEach(it -> editor.volumes().add(volume(it, pvc)));
    return new AuxiliaryPod(editor).run(container(arguments)).editor().spec();
  }

  /** No init container may change the snapshot's files. */
  private List<ObjectNode> initContainers() {
    return PodTemplate.ofSpec(member).initContainers().stream()
        .filter(init -> init.volumeNames().noneMatch(data::equals))
        .map(init -> withoutToken(init.tree().asObject()))
        .toList();
  }

  /** With local storage, only the member's node can make a volume from the snapshot. */
  private ObjectNode nodeAffinity() {
    ObjectNode affinity = Json.with(member.deepCopy().asObject(), "affinity", "nodeAffinity");
    Json.list(affinity, "preferredDuringSchedulingIgnoredDuringExecution")
        .addObject()
        .put("weight", 100)
        .putObject("preference")
        .putArray("matchFields")
        .addObject()
        .put("key", "metadata.name")
        .put("operator", "In")
        .putArray("values")
        .add(Json.text(member, "nodeName"));
    return affinity;
  }

  private ObjectNode container(List<String> arguments) {
    ObjectNode container = withoutToken(backup);
    arguments.forEach(container.putArray("args")::add);
    container.put("terminationMessagePolicy", "FallbackToLogsOnError");
    Container.of(container).mounts().stream()
        .filter(mount -> name(mount).equals(data))
        .forEach(mount -> mount.remove(List.of("readOnly", "recursiveReadOnly")));
    // What the member's pod reserves for a base backup is not needed a second time.
    Json.with(container, "resources", "requests").remove("ephemeral-storage");
    Json.with(container, "resources", "limits").remove("ephemeral-storage");
    // The limit of the disk may be that of a container that this pod does not have.
    PodEditor.env(container).remove(Set.of(BackupDisk.LIMIT, BackupDisk.VOLUME_LIMIT)::contains);
    return container;
  }

  /** The work directory only has restic's cache here, so it needs no PVC. */
  private ObjectNode volume(ObjectNode volume, String pvc) {
    ObjectNode other = Json.object().put("name", name(volume));
    if (name(volume).equals(data)) {
      return other.set("persistentVolumeClaim", Json.object().put("claimName", pvc));
    }
    return volumeAt(member, Container.of(backup), Json.text(backup, "workingDir"))
            .equals(Optional.of(name(volume)))
        ? other.set("emptyDir", Json.object())
        : volume.deepCopy();
  }

  private static ObjectNode withoutToken(ObjectNode container) {
    ObjectNode copy = container.deepCopy();
    PodEditor.mounts(copy).removeIf(ServiceAccountToken::isMount);
    return copy;
  }

  private static String name(JsonNode item) {
    return Json.text(item, "name");
  }
}
