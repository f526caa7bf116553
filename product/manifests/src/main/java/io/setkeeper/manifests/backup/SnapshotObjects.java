package io.setkeeper.manifests.backup;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.pod.EvictionAnnotations;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The VolumeSnapshot of a member's volume, the PVC that is made from it, and the pod that saves and
 * verifies it. Pure.
 *
 * <p>All three have one name for each StatefulSet. So a Role can allow deleting these and nothing
 * else, and a set never has more than one of each. The member's pod owns them, so Kubernetes
 * deletes them with that pod.
 *
 * @param member the member's pod, as the API server has it
 * @param attempt the word of the attempt that creates them
 */
public record SnapshotObjects(JsonNode member, String attempt) {

  /** The variable of the backup container that names the VolumeSnapshotClass. */
  public static final String CLASS = "SETKEEPER_BACKUP_SNAPSHOT_CLASS";

  /** The API group of VolumeSnapshots. */
  public static final String GROUP = "snapshot.storage.k8s.io";

  /**
   * The marks of Azure's workload and pod identities, of EKS, of kube2iam and kiam, and of Alibaba
   * Cloud. The one that adds Azure's proxy is left out: the pod would never end.
   */
  public static final Pattern IDENTITY =
      Pattern.compile(
          "azure\\.workload\\.identity/(use|service-account-token-expiration|skip-containers)"
              + "|aadpodidbinding"
              + "|eks\\.amazonaws\\.com/(token-expiration|skip-containers)"
              + "|iam\\.amazonaws\\.com/.*|pod-identity\\.alibabacloud\\.com/.*");

  private static final long GIBIBYTE = 1L << 30;

  /** The name of a StatefulSet's objects, and of the Role and the RoleBinding for them. */
  public static String nameFor(String statefulSet) {
    return statefulSet + "-snapshot";
  }

  /** Whether a label or an annotation gives a pod its cloud identity. */
  public static boolean isCloudIdentity(String key) {
    return IDENTITY.matcher(key).matches();
  }

  public String name() {
    return nameFor(statefulSet());
  }

  private String statefulSet() {
    return Json.name(member).replaceFirst("-[0-9]+$", "");
  }

  /** Whether any member of the set has created an object. */
  public boolean isOfSet(JsonNode object) {
    return Json.text(object, "metadata", "labels", Labels.SNAPSHOT_OF).equals(statefulSet());
  }

  /** Whether this member's pod has created an object. */
  public boolean isOfMember(JsonNode object) {
    return isOfSet(object)
        && Fields.objects(object, "metadata", "ownerReferences").stream()
            .anyMatch(owner -> Json.text(owner, "uid").equals(Json.uid(member)));
  }

  /** Whether this attempt has created an object, and nobody has deleted it. */
  public boolean isOfAttempt(JsonNode object) {
    return Json.text(object, "metadata", "annotations", Annotations.SNAPSHOT_ATTEMPT)
            .equals(attempt)
        && !Json.terminating(object);
  }

  /** The name of the PVC with the member's data; empty if the data is not in a PVC. */
  public Optional<String> source() {
    return SnapshotPod.of(member.path("spec")).flatMap(SnapshotPod::pvc);
  }

  public ObjectNode snapshot(String snapshotClass) {
    ObjectNode snapshot = object(GROUP + "/v1", "VolumeSnapshot");
    snapshot
        .putObject("spec")
        .put("volumeSnapshotClassName", snapshotClass)
        .putObject("source")
        .put("persistentVolumeClaimName", source().orElseThrow());
    return snapshot;
  }

  /**
   * The PVC. It is as large as the member's volume, or larger if the restore test needs that.
   *
   * @param source the member's PVC
   * @param leastBytes what the restore test needs
   */
  public ObjectNode pvc(JsonNode source, JsonNode snapshot, long leastBytes) {
    ObjectNode pvc = object("v1", "PersistentVolumeClaim");
    ObjectNode spec = Json.with(source.deepCopy().asObject(), "spec");
    pvc.set("spec", spec.retain("accessModes", "storageClassName", "volumeMode"));
    Fields.optional(source, "metadata", "annotations", WellKnownKeys.BETA_STORAGE_CLASS)
        .ifPresent(name -> spec.put("storageClassName", name));
    spec.putObject("dataSource")
        .put("apiGroup", GROUP)
        .put("kind", "VolumeSnapshot")
        .put("name", name());
    Quantity size =
        Stream.of(
                Json.text(source, "status", "capacity", "storage"),
                Json.text(snapshot, "status", "restoreSize"),
                Math.ceilDiv(leastBytes, GIBIBYTE) + "Gi")
            .flatMap(text -> Quantity.parse(text).stream())
            .max(Comparator.naturalOrder())
            .orElseThrow();
    Json.with(spec, "resources", "requests").put("storage", size.text());
    return pvc;
  }

  /**
   * The pod. Of the member's labels and annotations, it has only those of a cloud identity. Pods of
   * any kind have these, so nothing that selects members selects it.
   */
  public ObjectNode pod(List<String> arguments) {
    ObjectNode pod = object("v1", "Pod");
    for (String marks : List.of("labels", "annotations")) {
      Fields.strings(member, "metadata", marks).entrySet().stream()
          .filter(it -> isCloudIdentity(it.getKey()))
          .forEach(it -> Json.with(pod, "metadata", marks).put(it.getKey(), it.getValue()));
    }
    ObjectNode spec = SnapshotPod.of(member.path("spec")).orElseThrow().spec(name(), arguments);
    EvictionAnnotations.forPod(spec, member)
        .forEach(Json.with(pod, "metadata", "annotations")::put);
    return pod.set("spec", spec);
  }

  private ObjectNode object(String apiVersion, String kind) {
    ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
    ObjectNode metadata = object.putObject("metadata").put("name", name());
    metadata.putObject("labels").put(Labels.SNAPSHOT_OF, statefulSet());
    metadata.putObject("annotations").put(Annotations.SNAPSHOT_ATTEMPT, attempt);
    // kubectl drain refuses to evict a pod that has no controller.
    metadata
        .putArray("ownerReferences")
        .addObject()
        .put("apiVersion", "v1")
        .put("kind", "Pod")
        .put("name", Json.name(member))
        .put("uid", Json.uid(member))
        .put("controller", true);
    return object;
  }
}
