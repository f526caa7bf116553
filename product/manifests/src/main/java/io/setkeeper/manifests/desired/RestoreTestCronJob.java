package io.setkeeper.manifests.desired;

import io.setkeeper.core.backup.RestoreTestSetting;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.AuxiliaryPod;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.BackupMemory;
import io.setkeeper.manifests.pod.BackupSecrets;
import io.setkeeper.manifests.pod.EvictionAnnotations;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.ServiceAccountToken;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.manifests.text.Scalars;
import io.setkeeper.manifests.text.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The CronJob that tests the backups of a set or a sharded cluster, and its PVC. Pure. The chart
 * has the same rules.
 *
 * <p>Its pod is the members' backup container with only the first repository: it has no token, no
 * credentials of the database, and none of the labels that select members. It has their
 * ServiceAccount, for a cloud identity.
 */
public record RestoreTestCronJob(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
  private static final String CONTAINER = "restore-test";
  private static final String PVC = "PersistentVolumeClaim";

  /** The fields of the members' pods that it needs beside their placement. */
  static final List<String> INHERITED =
      List.of(
          "serviceAccountName",
          "securityContext",
          "schedulerName",
          "runtimeClassName",
          "hostUsers",
          "hostAliases",
          "dnsPolicy",
          "dnsConfig",
          "enableServiceLinks");

  private static final Set<String> OWN_VARIABLES =
      Set.of("SETKEEPER_NAMESPACE", SidecarContract.BACKUP_OF, "SETKEEPER_BACKUP_PROGRAM");

  /**
   * The CronJob of a StatefulSet with backups, as far as its image and its Secrets go. These don't
   * depend on mongod's options, which may be in a ConfigMap.
   */
  public static ObjectNode imageAndSecrets(JsonNode statefulSet) {
    ObjectNode cronJob = Json.object();
    PodEditor.of(Json.with(cronJob, "spec", "jobTemplate"))
        .containers()
        .add(backupOfFirstRepository(PodTemplate.of(statefulSet)));
    return cronJob;
  }

  /** The backup container without the Secrets of the database and of a second repository. */
  private static ObjectNode backupOfFirstRepository(PodTemplate pod) {
    ObjectNode backup = pod.backup().orElseThrow().tree().deepCopy().asObject();
    List<JsonNode> ofSidecar =
        pod.sidecars().stream().flatMap(it -> it.tree().path("envFrom").valueStream()).toList();
    new PodEditor.NamedList(backup, "envFrom")
        .removeIf(
            it -> Json.text(it, "prefix").equals(BackupSecrets.SECOND) || ofSidecar.contains(it))
        .omitIfEmpty();
    return backup;
  }

  /** Whether an object is such a CronJob or its PVC. */
  public static boolean owns(JsonNode object) {
    return Meta.labels(object).containsKey(Labels.RESTORE_TEST_OF);
  }

  /** The name of the CronJob that tests a StatefulSet's backups; empty if none does. */
  public static Optional<String> nameFor(JsonNode statefulSet) {
    return BackupContainer.in(statefulSet)
        .filter(BackupContainer::hasRestoreTestJob)
        .map(_ -> name(statefulSet));
  }

  private static String name(JsonNode statefulSet) {
    return CronJobs.name(owner(statefulSet), "-" + CONTAINER);
  }

  private static String owner(JsonNode statefulSet) {
    return new StatefulSetObject(statefulSet).cluster().orElse(Json.name(statefulSet));
  }

  /** The spec of a CronJob's pods. */
  public static JsonNode pod(JsonNode cronJob) {
    return cronJob.at(CronJobs.POD);
  }

  /** The container that runs the test, with its place in the CronJob; empty if there is none. */
  public static Optional<Container> container(JsonNode cronJob) {
    return PodTemplate.ofSpec(cronJob.at(CronJobs.POD)).backup();
  }

  /** The place of a field of that container. */
  public static JsonPointer field(Container container, String name) {
    return JsonPointer.compile("/spec/jobTemplate").append(container.at()).appendProperty(name);
  }

  /** A Job that runs the test at once, as {@code kubectl create job --from} makes it. */
  public static ObjectNode job(JsonNode cronJob) {
    ObjectNode job = Json.object().put("apiVersion", "batch/v1").put("kind", "Job");
    job.setAll(cronJob.at("/spec/jobTemplate").deepCopy().asObject());
    ObjectNode metadata = Json.with(job, "metadata").put("generateName", Json.name(cronJob) + "-");
    Json.list(metadata, "ownerReferences")
        .addObject()
        .put("apiVersion", "batch/v1")
        .put("kind", "CronJob")
        .put("name", Json.name(cronJob))
        .put("uid", Json.uid(cronJob))
        .put("controller", true);
    return job;
  }

  Stream<Desired> desired() {
    if (nameFor(set.item().tree()).isEmpty()) {
      return options.disablesRestoreTest()
          ? Stream.of(absence("CronJob"), absence(PVC))
          : Stream.empty();
    }
    return Stream.of(cronJob(), hasPvc() ? pvc() : absence(PVC));
  }

  /** The CronJob or the PVC, if it is in the files. */
  public Optional<Item> existing(String kind) {
    return bundle.find(kind, name(), set.item()).filter(it -> owns(it.tree()));
  }

  /** The size of the PVC. The StatefulSet has it, so that a restored set gets the same. */
  public Quantity volumeSize() {
    String declared = Meta.annotation(set.item().tree(), Annotations.RESTORE_TEST_VOLUME);
    if (options.restoreTestVolume().isPresent()) {
      return options.restoreTestVolume().get();
    }
    if (!declared.isEmpty()) {
      return Quantity.parse(declared).orElse(BackupDisk.NO_VOLUME);
    }
    if (set.hasStaticStorage()
        || options.backupWorkVolume().equals(Optional.of(BackupDisk.NO_VOLUME))) {
      return BackupDisk.NO_VOLUME;
    }
    return BackupDisk.volumeFor(largestVolume()).orElse(BackupDisk.NO_VOLUME);
  }

  /** The bytes of the largest volume whose backups it tests. */
  public long largestVolume() {
    return testedSets().mapToLong(it -> BackupDisk.largest(it.pvcs())).max().orElse(0);
  }

  private Stream<DeclaredSet> testedSets() {
    return Stream.concat(Stream.of(set), bundle.clusterOf(set));
  }

  private String name() {
    return name(set.item().tree());
  }

  private boolean hasPvc() {
    return !volumeSize().equals(BackupDisk.NO_VOLUME);
  }

  private Desired absence(String kind) {
    return new Desired.Absence(
        it -> it.is(kind) && it.name().equals(name()) && owns(it.tree()),
        "removed",
        "nothing needs it any longer. Delete it from the cluster, too: kubectl delete %s %s"
            .formatted(kind.equals(PVC) ? "pvc" : "cronjob", name()));
  }

  private DesiredObject reserved(DesiredObject object) {
    return object
        .labelled(Labels.RESTORE_TEST_OF, set.deploymentName())
        .withReservedFor(Optional.of("the restore test"));
  }

  private DesiredObject pvc() {
    String what = "the requested size or StorageClass";
    String why = "if the PVC exists and can't change, delete it before you apply the files";
    List<JsonPointer> requested = new ArrayList<>();
    if (options.restoreTestVolume().isPresent()) {
      requested.add(JsonPointer.compile("/spec/resources/requests/storage"));
    }
    if (options.storageClass().isPresent()) {
      requested.add(JsonPointer.compile("/spec/storageClassName"));
    }
    return reserved(
        DesiredObject.of(
                DesiredObject.head("v1", PVC, name(), set),
                this::pvcSpec,
                "the restore test's volume; it has nothing that the repository lacks")
            .withOwned(List.of(OwnedFields.at(what, why, requested))));
  }

  private String pvcSpec() {
    String storageClass =
        set.pvcs().stream()
            .flatMap(it -> PvcStorageClasses.of(it).stream())
            .filter(it -> !it.isEmpty())
            .findFirst()
            .map(it -> "\n  storageClassName: " + Scalars.text(it))
            .orElse("");
    return """
    spec:
      accessModes: [ReadWriteOnce]%s
      resources:
        requests:
          storage: %s
    """
        .formatted(storageClass, Scalars.text(volumeSize().text()));
  }

  private DesiredObject cronJob() {
    return reserved(
        DesiredObject.of(
                CronJobs.head(name(), set, options),
                this::spec,
                "runs the restore test of each new base backup in a pod of its own")
            .withOwned(
                List.of(
                    RestoreTestFields.pod(set, mongods()),
                    CronJobs.NO_GRACE,
                    CronJobs.ownedPlacement(set))));
  }

  private List<Container> mongods() {
    return testedSets().map(DeclaredSet::mongod).toList();
  }

  private String spec() {
    return """
    spec:
      # A run ends within seconds unless there is a new base backup.
      schedule: "*/5 * * * *"
      concurrencyPolicy: Forbid
      startingDeadlineSeconds: 3600
      successfulJobsHistoryLimit: 0
      failedJobsHistoryLimit: 1
      jobTemplate:
        metadata:
          labels:
            %s: %s
        spec:
          backoffLimit: 0
          activeDeadlineSeconds: 86400
          ttlSecondsAfterFinished: 3600
          template:
    """
            .formatted(Labels.RESTORE_TEST_OF, Scalars.text(set.deploymentName()))
        + Yaml.block(template()).indent(8);
  }

  private ObjectNode template() {
    ObjectNode template = Json.object();
    Json.with(template, "metadata", "labels")
        .put(Labels.RESTORE_TEST_OF, set.deploymentName())
        .put(WellKnownKeys.ISTIO_INJECT, "false");
    Json.with(template, "metadata", "annotations")
        .put(WellKnownKeys.LINKERD_INJECT, "disabled")
        .put(EvictionAnnotations.KARPENTER, "true");
    JsonNode members = set.item().tree().at(PodPaths.TEMPLATE);
    for (String marks : List.of("labels", "annotations")) {
      Fields.strings(members, "metadata", marks).entrySet().stream()
          .filter(it -> SnapshotObjects.isCloudIdentity(it.getKey()))
          .forEach(it -> Json.with(template, "metadata", marks).put(it.getKey(), it.getValue()));
    }
    ObjectNode spec =
        Json.with(template, "spec")
            .put("restartPolicy", "Never")
            .put(CronJobs.GRACE, 0)
            .put(ServiceAccountToken.AUTOMOUNT, false);
    spec.setAll(set.pod().deepCopy().asObject().retain(INHERITED));
    spec.setAll(CronJobs.placement(set, bundle));
    spec.setAll(containersAndVolumes());
    PodTemplate.ofSpec(spec)
        .allContainers()
        .forEach(it -> BackupMemory.raiseRestoreTest(it.tree(), mongods()));
    return template;
  }

  private ObjectNode containersAndVolumes() {
    boolean hasPvc = hasPvc();
    PodEditor editor = PodEditor.ofCopy(set.template());
    ObjectNode test = testContainer();
    BackupDisk.workVolume(editor.spec(), test)
        .map(it -> it.retain("name"))
        .ifPresent(it ->
            it.set(
                hasPvc ? "persistentVolumeClaim" : "emptyDir",
                hasPvc ? Json.object().put("claimName", name()) : Json.object()));
    var _ = new AuxiliaryPod(editor).run(test);
    for (Container init : editor.pod().initContainers()) {
      PodEditor.mounts(init.tree()).removeIf(ServiceAccountToken::isMount);
      init.tree().asObject().set("resources", resources("10m", "64Mi", "256Mi"));
    }
    editor.removeUnmountedVolumes(_ -> true);
    editor.initContainers().omitIfEmpty();
    return editor.spec().retain(PodPaths.INIT_CONTAINERS, "containers", "volumes");
  }

  private ObjectNode testContainer() {
    ObjectNode backup = backupOfFirstRepository(set.template());
    ObjectNode test = PodEditor.named(CONTAINER);
    test.setAll(backup.deepCopy().retain("image", "imagePullPolicy", "command"));
    test.putArray("args").add(RestoreTestSetting.COMMAND);
    test.put("terminationMessagePolicy", "FallbackToLogsOnError");
    test.setAll(backup.deepCopy().retain("workingDir", "env", "securityContext"));
    test.setAll(backup.deepCopy().retain("envFrom"));
    PodEditor.env(test)
        .remove(SidecarContract.ACCESS::contains)
        .remove(it -> it.matches("(SETKEEPER|SECOND)_.*") && !OWN_VARIABLES.contains(it));
    if (!hasPvc()) {
      PodEditor.env(test).add(BackupDisk.variable(Json.object(), test));
    }
    test.set("resources", resources("50m", BackupContainer.MEMORY, BackupMemory.LIMIT));
    List<String> ofMember =
        Stream.concat(Stream.of(set.mongod()), set.keeper().stream())
            .flatMap(Container::volumeNames)
            .toList();
    PodEditor.mounts(test)
        .set(Container.of(backup).mounts())
        .remove(it -> ofMember.contains(it) || it.equals("backup-second-ca"));
    return test;
  }

  private static ObjectNode resources(String cpu, String request, String limit) {
    ObjectNode resources = Json.object();
    resources.putObject("requests").put("cpu", cpu).put("memory", request);
    resources.putObject("limits").put("memory", limit);
    return resources;
  }
}
