package io.setkeeper.restore.collection;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.AuxiliaryPod;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.collection.WorkerProtocol;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreResources;
import io.setkeeper.restore.common.RestoringContainer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects of the worker that restores collections: a StatefulSet with one pod, and its PVCs.
 * Pure.
 *
 * <p>The pod runs in the set's namespace with the members' ServiceAccount, so it has their Secrets
 * and cloud identity, and their NetworkPolicy admits it. It has none of the labels by which
 * Services, PodDisruptionBudgets and sidecars select members.
 *
 * @param original the replica set, or the config servers
 * @param mongod that of the replica set or of a shard, whose resources the worker gets
 * @param parts the value of {@link WorkerProtocol#PARTS}; empty for a replica set
 * @param shardBytes the total size of one volume per shard
 * @param hosts the running members or routers
 */
record WorkerManifests(
    String id,
    Original original,
    Container mongod,
    List<String> parts,
    long shardBytes,
    List<String> hosts,
    CollectionRequest request) {

  private static final Pattern MESH = Pattern.compile("([^/]*\\.)?(istio|linkerd)\\.io/.*");
  private static final long MIB = 1 << 20;
  private static final long MEMORY_PER_SERVER = 600 * MIB;

  /** The variables of a member's restore. */
  private static final Set<String> OF_A_MEMBER =
      Set.of(
          BackupSettings.RESTORE_AS,
          BackupSettings.RECORDED,
          BackupSettings.COMPLETE,
          RestoreProtocol.MEMBERS,
          RestoreProtocol.HOSTS);

  static String name(String id) {
    return "setkeeper-restore-" + id;
  }

  /**
   * The PVC template of a set's data.
   *
   * @throws BlockedException if there is none, because the worker would mount the live files
   */
  static ObjectNode dataPvc(Original set) {
    Optional<String> volume = set.dataVolume();
    return new StatefulSetObject(set.statefulSet())
        .claimTemplates().stream()
            .filter(it -> volume.equals(Optional.of(Json.name(it))))
            .findFirst()
            .orElseThrow(
                () -> new BlockedException(RestoreReason.SHARED_VOLUME.with(set.set().name())));
  }

  /** The PVCs, then the StatefulSet. */
  List<Manifest> at(RestorePoint point, ZoneId zone) {
    ObjectNode data = dataPvc(original);
    ObjectNode statefulSet = object(Kind.STATEFUL_SET, name(id));
    ObjectNode spec =
        Json.with(statefulSet, "spec").put("serviceName", name(id)).put("replicas", 1);
    Json.with(spec, "selector", "matchLabels").put(Labels.COLLECTION_RESTORE, id);
    Json.with(spec, "updateStrategy").put("type", "OnDelete");
    PodEditor pod = PodEditor.of(statefulSet);
    fill(pod, container(point, zone));
    List<String> mounted =
        pod.pod().allContainers().stream().flatMap(Container::volumeNames).toList();
    List<Manifest> objects = new ArrayList<>();
    for (ObjectNode template : new StatefulSetObject(original.statefulSet()).claimTemplates()) {
      if (mounted.contains(Json.name(template))) {
        ObjectNode pvc = pvc(template, template.equals(data));
        pod.volumes()
            .put(
                PodEditor.named(Json.name(template))
                    .set("persistentVolumeClaim", Json.object().put("claimName", Json.name(pvc))));
        objects.add(Original.manifest(Kind.PERSISTENT_VOLUME_CLAIM, pvc));
      }
    }
    objects.add(Original.manifest(Kind.STATEFUL_SET, statefulSet));
    return objects;
  }

  private void fill(PodEditor pod, ObjectNode container) {
    PodEditor member = PodEditor.ofCopy(original.statefulSet());
    pod.labels().setAll(inherited(member.labels())).put(Labels.COLLECTION_RESTORE, id);
    pod.annotations().setAll(inherited(member.annotations()));
    pod.spec().setAll(member.spec());
    // The pod may share a node with a member.
    pod.spec().remove(List.of("topologySpreadConstraints", "hostNetwork"));
    Json.with(pod.spec(), "affinity").remove("podAntiAffinity");
    new AuxiliaryPod(pod).run(container).protect(original.statefulSet(), 5);
    RestoreResources.raise(pod, mongod);
    request
        .backupImage()
        .ifPresent(image ->
            pod.initContainers().items().stream()
                .filter(BackupContainer::installsProgram)
                .forEach(it -> it.put("image", image)));
  }

  /** The labels or annotations of a cloud identity and of a service mesh. */
  private static ObjectNode inherited(ObjectNode marks) {
    return marks.retain(
        marks.propertyNames().stream()
            .filter(SnapshotObjects.IDENTITY.asMatchPredicate().or(MESH.asMatchPredicate()))
            .toList());
  }

  private ObjectNode container(RestorePoint point, ZoneId zone) {
    ObjectNode container =
        new RestoringContainer(original, request.restore(), original.set().namespace())
            .of(point, zone);
    request.restore().image().ifPresent(it -> container.put("image", it));
    String data = original.template().member().orElseThrow().dataDirectory();
    PodEditor.mounts(container).removeIf(it -> Json.text(it, "mountPath").startsWith(data + "/"));
    PodEditor.env(container)
        .remove(OF_A_MEMBER::contains)
        .put(PodEditor.variable(RestoreProtocol.ID, id))
        .put(PodEditor.variable(WorkerProtocol.HOSTS, String.join(",", hosts)))
        .put(PodEditor.variable(WorkerProtocol.SELECTION, request.selection().toJson()));
    if (!parts.isEmpty()) {
      PodEditor.env(container)
          .put(PodEditor.variable(WorkerProtocol.PARTS, String.join(" ", parts)));
      long memory = (parts.size() + 1) * MEMORY_PER_SERVER;
      for (String kind : List.of("requests", "limits")) {
        Quantity.parse(Json.text(container, "resources", kind, "memory"))
            .filter(it -> it.bytes() < memory)
            .ifPresent(
                _ -> Json.with(container, "resources", kind).put("memory", quantity(memory)));
      }
    }
    return container;
  }

  private ObjectNode pvc(ObjectNode template, boolean isData) {
    ObjectNode pvc = object(Kind.PERSISTENT_VOLUME_CLAIM, Json.name(template) + "-" + name(id));
    ObjectNode spec =
        template
            .path("spec")
            .deepCopy()
            .asObject()
            .without(List.of("dataSource", "dataSourceRef", "volumeName"));
    Fields.optional(template, "metadata", "annotations", WellKnownKeys.BETA_STORAGE_CLASS)
        .ifPresent(it -> spec.put("storageClassName", it));
    if (isData) {
      String size =
          request
              .restore()
              .storage()
              .map(Quantity::text)
              .orElseGet(() -> quantity(Pvcs.requested(template).bytes() + shardBytes));
      spec.putObject("resources").putObject("requests").put("storage", size);
    }
    return pvc.set("spec", spec);
  }

  private static String quantity(long bytes) {
    long mebibytes = Math.ceilDiv(bytes, MIB);
    return mebibytes % 1024 == 0 ? mebibytes / 1024 + "Gi" : mebibytes + "Mi";
  }

  private ObjectNode object(Kind kind, String name) {
    ObjectNode object =
        Meta.create(kind.apiVersion(), kind.kind(), original.set().namespace(), name);
    Json.with(object, "metadata", "labels").put(Labels.COLLECTION_RESTORE, id);
    return object;
  }
}
