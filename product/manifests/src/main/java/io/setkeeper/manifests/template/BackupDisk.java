package io.setkeeper.manifests.template;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a pod needs because its backups work on the disk of the node. Pure.
 *
 * <p>An {@code emptyDir} counts against the pod's limit of {@code ephemeral-storage}, and the
 * kubelet evicts the whole pod above it, with its mongod. So the backup process must know the
 * limit. A LimitRange can set one that no manifest shows, so it comes from the downward API.
 */
public final class BackupDisk {
  /** The variable with the limit, in bytes. */
  public static final String LIMIT = "SETKEEPER_BACKUP_DISK_LIMIT";

  /** The variable with the {@code sizeLimit} of the work directory, in bytes. */
  public static final String VOLUME_LIMIT = "SETKEEPER_BACKUP_VOLUME_LIMIT";

  /** The annotation that names the volumes for which the cluster autoscaler keeps no node. */
  public static final String EVICTABLE =
      "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

  /** The resource of the node's disk. */
  public static final String RESOURCE = "ephemeral-storage";

  /** The value of {@code --backup-work-volume} for the node's disk. */
  public static final Quantity NO_VOLUME = new Quantity("none", 0);

  /** The size of a data volume above which {@code check} warns of a copy on a node's disk. */
  public static final long LARGE_FOR_A_NODE = 50L << 30;

  private static final long MOST_ON_NODE = 20L << 30;

  private BackupDisk() {}

  /**
   * The work volume for members with these PVCs; empty if a node's disk usually has room. It is
   * half as large again as the data, for the oplog of a restore test and the reserve.
   */
  public static Optional<Quantity> volumeFor(List<? extends JsonNode> pvcs) {
    return volumeFor(largest(pvcs));
  }

  /** The same for a data volume of so many bytes. */
  public static Optional<Quantity> volumeFor(long data) {
    return data > MOST_ON_NODE ? Optional.of(volumeForCopy(data)) : Optional.empty();
  }

  /** The size of that volume, even if a node's disk has room. */
  public static Quantity volumeForCopy(long data) {
    return Quantity.parse(Math.max(1, Math.ceilDiv(data + data / 2, 1L << 30)) + "Gi")
        .orElseThrow();
  }

  /**
   * Whether base backups copy the data into the work directory. Otherwise restic reads it from the
   * member's volume.
   *
   * @param image that of mongod. One without a version counts as recent
   */
  public static boolean needsCopy(boolean hasRestoreTest, String image) {
    return hasRestoreTest || ImageVersion.of(image).filter(it -> !it.isSince(7, 0)).isPresent();
  }

  /** How to get a work volume of a size. */
  public static String remedy(String size) {
    return "Run `setkeeper modernize --in-place DIR --backup-work-volume %1$s` and apply the files, or set the chart's backup.workVolume.size=%1$s"
        .formatted(size);
  }

  /** The bytes that the largest of some PVCs requests. */
  public static long largest(List<? extends JsonNode> pvcs) {
    return Pvcs.largestRequest(pvcs).orElse(Quantity.NONE).bytes();
  }

  /** Whether a container's working directory is an {@code emptyDir}. */
  public static boolean isOnNode(JsonNode pod, JsonNode container) {
    return workVolume(pod, container).filter(volume -> volume.has("emptyDir")).isPresent();
  }

  /** The {@code sizeLimit} of that emptyDir. No downward API gives it, and it evicts, too. */
  public static Optional<Quantity> sizeLimit(JsonNode pod, JsonNode container) {
    return workVolume(pod, container)
        .flatMap(volume -> Quantity.parse(Json.text(volume, "emptyDir", "sizeLimit")))
        .filter(limit -> limit.bytes() > 0);
  }

  /** The volume of a container's working directory. */
  public static Optional<ObjectNode> workVolume(JsonNode pod, JsonNode container) {
    return Container.of(container).mounts().stream()
        .filter(mount -> Json.text(mount, "mountPath").equals(Json.text(container, "workingDir")))
        .flatMap(mount -> PodTemplate.ofSpec(pod).volume(Json.text(mount, "name")).stream())
        .findFirst();
  }

  /** The names of a pod's {@code emptyDir} volumes. */
  public static List<String> emptyDirs(JsonNode pod) {
    return Fields.objects(pod, "volumes").stream()
        .filter(volume -> volume.has("emptyDir"))
        .map(volume -> Json.text(volume, "name"))
        .toList();
  }

  /** The first container of a pod that has a limit; empty if none has. */
  public static Optional<ObjectNode> limited(JsonNode pod) {
    return Fields.objects(pod, "containers").stream().filter(BackupDisk::hasLimit).findFirst();
  }

  private static boolean hasLimit(JsonNode container) {
    return Json.has(container, "resources", "limits", RESOURCE);
  }

  /**
   * The variable for a backup container. A pod's limit is the sum of the limits that its containers
   * have. So a container without one must stay within that of another.
   */
  public static ObjectNode variable(JsonNode pod, JsonNode container) {
    ObjectNode variable = Json.object().put("name", LIMIT);
    ObjectNode reference = variable.putObject("valueFrom").putObject("resourceFieldRef");
    limited(pod)
        .filter(_ -> !hasLimit(container))
        .ifPresent(other -> reference.put("containerName", Json.text(other, "name")));
    reference.put("resource", "limits." + RESOURCE);
    return variable;
  }
}
