package io.setkeeper.restore.newset;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.desired.MaintenanceCronJob;
import io.setkeeper.manifests.desired.RestoreTestCronJob;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.live.ServerFields;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.SeedContainer;
import io.setkeeper.manifests.pod.ServiceAccountToken;
import io.setkeeper.manifests.pod.SpreadRules;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreResources;
import io.setkeeper.restore.common.RestoringContainer;
import io.setkeeper.restore.common.SeparateRepository;
import io.setkeeper.restore.common.VolumeSizes;
import io.setkeeper.restore.repository.LentCredentials;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects of a restored replica set. Pure.
 *
 * <p>They are copies of the original's, in a namespace of their own. So no Service, volume or host
 * name of the original can lead to the restored members, or the other way round. The first pod has
 * an init container that restores its volume.
 *
 * @param namespace the new namespace, such as {@code mongo-20261217-140307}
 * @param statefulSet the StatefulSet
 * @param others what its pods need
 */
public record RestoreManifests(String namespace, ObjectNode statefulSet, List<Manifest> others) {
  /** The label of a restored StatefulSet, with the namespace of the original. */
  public static final String LABEL = Labels.RESTORED_FROM;

  /** The sidecar's variables with the namespace. Without them, it takes that of its pod. */
  private static final Set<String> NAMESPACE = Set.of("KUBE_NAMESPACE", "KUBERNETES_NAMESPACE");

  public RestoreManifests {
    others = List.copyOf(others);
  }

  /**
   * The objects of a replica set.
   *
   * @param from its StatefulSet has a container for backups
   * @throws BlockedException if the restored pods would use the volumes of the original's
   */
  static RestoreManifests of(
      Original from, RestoreRequest request, RestorePoint point, ZoneId zone) {
    String namespace = request.namespace(from.set().name(), point, zone);
    from.checkVolumes();
    RestoreManifests restored = copy(from, namespace, request, request.members(from.statefulSet()));
    Optional<String> data = from.dataVolume();
    request
        .storage()
        .ifPresent(
            size -> data.ifPresent(it -> new VolumeSizes(restored.statefulSet).set(it, size)));
    PodEditor editor = PodEditor.of(restored.statefulSet);
    // The restore runs after the containers that prepare the volumes, and before native sidecars.
    List<ObjectNode> init = new ArrayList<>(editor.initContainers().items());
    init.add(new RestoringContainer(from, request, namespace).of(point, zone));
    RestoreResources.raise(init.getLast(), from.template().member().orElseThrow().container());
    init.sort(Comparator.comparing(it -> Container.of(it).isNativeSidecar()));
    editor.initContainers().set(init);
    SeedContainer.addTo(restored.statefulSet);
    LentCredentials.makeOptional(restored.statefulSet);
    editor.pod().sidecars().forEach(it -> PodEditor.env(it.tree()).remove(NAMESPACE::contains));
    if (new RestoredCertificate(from, namespace).needsAnyHostName(request)) {
      new ServerOptions(restored.statefulSet, restored.others).acceptCertificatesOf(from.set());
    }
    if (request.pausesTtl(from.set().namespace())) {
      new ServerOptions(restored.statefulSet, restored.others).disableTtlMonitor();
    } else if (!request.readOnly()) {
      new ServerOptions(restored.statefulSet, restored.others).resumeTtlMonitor(from.statefulSet());
    }
    Optional<ExpandedStorage> expanded =
        ExpandedStorage.of(from.statefulSet()).filter(_ -> request.storage().isEmpty());
    if (request.isPermanent(from.set().namespace())) {
      recordAsApplied(restored.statefulSet);
      return expanded.map(restored::withPvcs).orElse(restored);
    }
    expanded.ifPresent(it -> it.writeInto(restored.statefulSet));
    return restored;
  }

  /** The claim templates are immutable, so they keep the size that the user's manifests have. */
  private RestoreManifests withPvcs(ExpandedStorage storage) {
    storage.annotate(statefulSet);
    Stream<Manifest> pvcs =
        storage.pvcs(statefulSet).map(it -> Original.manifest(Kind.PERSISTENT_VOLUME_CLAIM, it));
    return new RestoreManifests(
        namespace, statefulSet, Stream.concat(others.stream(), pvcs).toList());
  }

  /**
   * Lets the next {@code kubectl apply} remove what the user's pod template lacks, above all the
   * restoring container. kubectl keeps what this record omits: the number of replicas, and the
   * variable that keeps a drill out of the original's backups.
   */
  private static void recordAsApplied(ObjectNode statefulSet) {
    Kind kind = Kind.STATEFUL_SET;
    ObjectNode applied =
        Meta.create(
            kind.apiVersion(), kind.kind(), Json.namespace(statefulSet), Json.name(statefulSet));
    PodEditor.of(applied).template().setAll(PodEditor.ofCopy(statefulSet).template());
    PodTemplate.of(applied)
        .clients()
        .forEach(it -> SeparateRepository.removeFrom(it.tree().asObject()));
    PodEditor.of(applied).initContainers().items().stream()
        .filter(it -> Json.text(it, "name").equals(RestoringContainer.NAME))
        .forEach(it -> it.retain("name"));
    Json.with(statefulSet, "metadata", "annotations")
        .put(ServerFields.LAST_APPLIED, applied.toString());
  }

  /** The objects of a running StatefulSet, as a user would keep them in files. */
  public static List<Manifest> declaring(Original live) {
    String namespace = live.set().namespace();
    ObjectCopies copies = new ObjectCopies(live.statefulSet(), namespace, Optional.empty());
    ObjectNode statefulSet = copies.statefulSet();
    return new RestoreManifests(
            namespace, statefulSet, new CompleteSet(live, copies, true).complete(statefulSet))
        .manifests();
  }

  /** The same without the objects of a kind. */
  RestoreManifests without(Kind kind) {
    return new RestoreManifests(
        namespace, statefulSet, others.stream().filter(it -> it.ref().type() != kind).toList());
  }

  /** The CronJobs of the maintenance and the restore test, with their permissions and PVC. */
  List<Manifest> maintenance() {
    return others.stream().filter(RestoreManifests::isScheduled).toList();
  }

  private static boolean isScheduled(Manifest manifest) {
    return MaintenanceCronJob.owns(manifest.object()) || RestoreTestCronJob.owns(manifest.object());
  }

  /** The same without those. The StatefulSet keeps its schedule, so missing runs are reported. */
  RestoreManifests withoutMaintenance() {
    return new RestoreManifests(
        namespace, statefulSet, others.stream().filter(it -> !isScheduled(it)).toList());
  }

  /** The objects for another namespace, still without the restoring container. */
  static RestoreManifests copy(
      Original from, String namespace, RestoreRequest request, int replicas) {
    ObjectCopies copies = new ObjectCopies(from.statefulSet(), namespace, request.serviceAccount());
    ObjectNode statefulSet = copies.statefulSet();
    Json.with(statefulSet, "metadata", "labels").put(LABEL, from.set().namespace());
    Json.with(statefulSet, "spec").put("replicas", replicas);
    new SpreadRules(statefulSet).fitInto(from.set().replicas());
    String old = from.set().namespace();
    setBackupContainer(statefulSet, from.backup().filter(_ -> request.wantsBackups()));
    ServiceAccountToken.restrict(PodEditor.of(statefulSet));
    return new RestoreManifests(
        namespace,
        statefulSet,
        request.readOnly()
            ? copies.of(from.around())
            : new CompleteSet(from, copies, request.isPermanent(old)).complete(statefulSet));
  }

  /** The snapshots are tagged with the new namespace, also if the original names its own. */
  private static void setBackupContainer(ObjectNode statefulSet, Optional<ObjectNode> wanted) {
    if (wanted.isEmpty()) {
      PodEditor.of(statefulSet).containers().removeIf(BackupContainer::makesBackups);
      return;
    }
    ObjectNode container =
        BackupContainer.in(statefulSet).orElseThrow().removeAll().setAll(wanted.get().deepCopy());
    Container.of(container).env().stream()
        .filter(it -> Json.text(it, "name").equals(BackupSettings.OF))
        .filter(it ->
            !Json.text(it, "value").equals("$(SETKEEPER_NAMESPACE)/" + Json.name(statefulSet)))
        .forEach(it -> it.put("value", Meta.key(statefulSet)).remove("valueFrom"));
  }

  /**
   * The ConfigMap that tells the pods that the set was complete. See {@code RestoreJob}. It goes
   * with its StatefulSet.
   *
   * @param created the restored StatefulSet as the API server shows it
   */
  Manifest completion(JsonNode created) {
    String name =
        PodTemplate.of(statefulSet).initContainers().stream()
            .flatMap(container -> container.env().stream())
            .filter(variable -> Json.text(variable, "name").equals(BackupSettings.COMPLETE))
            .map(variable -> Json.text(variable, "valueFrom", "configMapKeyRef", "name"))
            .findFirst()
            .orElseThrow();
    ObjectNode map = Meta.create("v1", Kind.CONFIG_MAP.kind(), namespace, name);
    Json.with(map, "data").put("state", "complete");
    Json.with(map, "metadata", "annotations").put(WellKnownKeys.RELOADER_IGNORE, "true");
    Json.list(Json.with(map, "metadata"), "ownerReferences")
        .addObject()
        .put("apiVersion", Kind.STATEFUL_SET.apiVersion())
        .put("kind", Kind.STATEFUL_SET.kind())
        .put("name", Json.name(created))
        .put("uid", Json.uid(created));
    return Original.manifest(Kind.CONFIG_MAP, map);
  }

  /** The namespace, which is created first. */
  Manifest inNamespace() {
    return others.stream()
        .filter(RestoreManifests::isNamespace)
        .findFirst()
        .orElseGet(
            () -> Original.manifest(Kind.NAMESPACE, Meta.create("v1", "Namespace", "", namespace)));
  }

  private static boolean isNamespace(Manifest manifest) {
    return manifest.ref().type().equals(Kind.NAMESPACE);
  }

  /** All objects in the namespace, in the order of their creation. */
  List<Manifest> manifests() {
    return Stream.concat(
            others.stream().filter(it -> !isNamespace(it)),
            Stream.of(Original.manifest(Kind.STATEFUL_SET, statefulSet)))
        .toList();
  }
}
