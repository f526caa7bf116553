package io.setkeeper.operations.storage.spread;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.NodeSelector;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.operations.storage.replace.MemberObjects;
import io.setkeeper.operations.storage.replace.MemberReader;
import io.setkeeper.remote.cluster.Kube;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The nodes on which a moved member can have its volumes, in the form that a trial pod needs. A
 * trial pod gets no volume of its own, because a StorageClass might retain that. The CronJob may
 * read neither volumes nor StorageClasses, and relies on what the PVCs show.
 *
 * @param pvcs the PVCs that follow the pod
 * @param topologies for each other volume, the node selector terms of which one must match; none if
 *     it can be anywhere
 */
record VolumeReach(List<String> pvcs, List<List<ObjectNode>> topologies) {

  /**
   * The reach of the member's own volumes. The scheduler knows it, except for a directory on a node
   * that a person has declared as a volume.
   *
   * @throws BlockedException if they can't follow the pod, or if that is not known
   */
  static VolumeReach ofOld(MemberReader reader, MemberObjects member, String pod) {
    Optional<Boolean> canFollow = reader.canFollow(member);
    if (!canFollow.orElse(member.pvcs().stream().allMatch(Pvcs::isProvisioned))) {
      throw new BlockedException(
          (canFollow.isPresent() ? SpreadReason.VOLUME_LOCAL : SpreadReason.VOLUME_UNKNOWN)
              .with(pod));
    }
    List<String> shared = new ArrayList<>();
    List<List<ObjectNode>> topologies = new ArrayList<>();
    for (JsonNode pvc : member.pvcs()) {
      if (!Fields.texts(pvc, "spec", "accessModes").contains("ReadWriteOncePod")) {
        shared.add(Json.name(pvc));
        continue;
      }
      // The scheduler places no second pod that names such a PVC.
      topologies.add(
          reader
              .kube()
              .findIfAllowed(Kind.PERSISTENT_VOLUME, Json.text(pvc, "spec", "volumeName"))
              .map(it -> NodeSelector.ofVolume(it).terms())
              .orElseThrow(() -> new BlockedException(SpreadReason.VOLUME_UNKNOWN.with(pod))));
    }
    return new VolumeReach(shared, topologies);
  }

  /**
   * The reach of new volumes.
   *
   * @throws BlockedException if they might not be created where the pod is scheduled
   */
  static VolumeReach ofNew(Kube kube, MemberObjects member, String pod) {
    List<List<ObjectNode>> topologies = new ArrayList<>();
    for (ObjectNode template : member.set().view().claimTemplates()) {
      JsonNode old =
          member.pvcs().stream()
              .filter(it -> Json.name(it).equals(Json.name(template) + "-" + pod))
              .findFirst()
              .orElse(template);
      Optional<JsonNode> storageClass =
          PvcStorageClasses.of(template)
              .or(() -> PvcStorageClasses.of(old))
              .filter(name -> !name.isEmpty())
              .flatMap(name -> kube.findIfAllowed(Kind.STORAGE_CLASS, name));
      if (storageClass.isPresent()) {
        topologies.add(terms(kube, storageClass.get(), template, pod));
      } else if (Meta.annotation(old, WellKnownKeys.SELECTED_NODE).isEmpty()) {
        throw new BlockedException(SpreadReason.VOLUME_UNKNOWN.with(pod));
      }
    }
    return new VolumeReach(List.of(), topologies);
  }

  /** Empty if the class has volumes on every node. */
  private static List<ObjectNode> terms(
      Kube kube, JsonNode storageClass, JsonNode template, String pod) {
    String name = Json.name(storageClass);
    if (!Json.text(storageClass, "volumeBindingMode").equals("WaitForFirstConsumer")) {
      throw new BlockedException(SpreadReason.BINDS_AT_ONCE.with(name, pod));
    }
    if (!Json.text(storageClass, "provisioner").endsWith("/no-provisioner")) {
      return NodeSelector.ofStorageClass(storageClass).terms();
    }
    Quantity size = Pvcs.requested(template);
    List<ObjectNode> free =
        kube
            .listIfAllowed(Kind.PERSISTENT_VOLUME, "")
            .orElseThrow(() -> new BlockedException(SpreadReason.VOLUME_UNKNOWN.with(pod)))
            .stream()
            .filter(it -> Json.text(it, "spec", "storageClassName").equals(name))
            .filter(it -> Json.text(it, "status", "phase").equals("Available"))
            .filter(it -> capacity(it).compareTo(size) >= 0)
            .flatMap(it -> NodeSelector.ofVolume(it).terms().stream())
            .distinct()
            .toList();
    if (free.isEmpty()) {
      throw new BlockedException(SpreadReason.NO_FREE_VOLUME.with(name, size, pod));
    }
    return free;
  }

  private static Quantity capacity(JsonNode volume) {
    return Quantity.parse(Json.text(volume, "spec", "capacity", "storage")).orElse(Quantity.NONE);
  }
}
