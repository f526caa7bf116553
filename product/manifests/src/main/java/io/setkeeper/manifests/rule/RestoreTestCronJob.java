package io.setkeeper.manifests.rule;

import io.setkeeper.core.backup.RestoreTestSetting;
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
import io.setkeeper.manifests.model.KubernetesVersion;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.model.Step;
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
import io.setkeeper.manifests.text.TreeDiff;
import io.setkeeper.manifests.text.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The CronJob that tests the backups of a set or a sharded cluster, and its PVC. Pure. The chart
 * has the same rules.
 *
 * <p>Its pod is the members' backup container with only the first repository: it has no token, no
 * credentials of the database, and none of the labels that select members. It has their
 * ServiceAccount, for a cloud identity.
 */
public final class RestoreTestCronJob {
  private static final String CONTAINER = "restore-test";
  private static final JsonPointer POD = MaintenanceCronJob.POD;

  /** The fields of the members' pods that it needs beside their placement. */
  private static final List<String> INHERITED =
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

  private RestoreTestCronJob() {}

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

  static String name(JsonNode statefulSet) {
    return MaintenanceCronJob.cronJobName(owner(statefulSet), "-" + CONTAINER);
  }

  private static String owner(JsonNode statefulSet) {
    return new StatefulSetObject(statefulSet).cluster().orElse(Json.name(statefulSet));
  }

  /** The spec of a CronJob's pods. */
  public static JsonNode pod(JsonNode cronJob) {
    return cronJob.at(POD);
  }

  /** The container that runs the test, with its place in the CronJob; empty if there is none. */
  public static Optional<Container> container(JsonNode cronJob) {
    return PodTemplate.ofSpec(cronJob.at(POD)).backup();
  }

  /** The place of a field of that container. */
  public static JsonPointer field(Container container, String name) {
    return JsonPointer.compile("/spec/jobTemplate").append(container.at()).appendProperty(name);
  }

  /** The fields of that container that operations change: mongod's image, and the Secrets. */
  public static ObjectNode followed(JsonNode statefulSet) {
    PodTemplate pod = PodTemplate.of(statefulSet);
    ObjectNode backup = pod.backup().orElseThrow().tree().deepCopy().asObject();
    new PodEditor.NamedList(backup, "envFrom")
        .removeIf(source ->
            Json.text(source, "prefix").equals(BackupSecrets.SECOND)
                || pod.sidecars().stream()
                    .anyMatch(
                        it -> it.tree().path("envFrom").valueStream().anyMatch(source::equals)))
        .omitIfEmpty();
    return backup.retain("image", "envFrom");
  }

  /**
   * The strategic merge patch that gives an existing CronJob the image and the repository of
   * another; empty if it has them. Its work volume and its placement stay.
   */
  public static Optional<ObjectNode> patch(JsonNode existing, JsonNode wanted) {
    Optional<Container> present = container(existing);
    Optional<Container> test = container(wanted);
    if (present.isEmpty() || test.isEmpty() || access(existing).equals(access(wanted))) {
      return Optional.empty();
    }
    ObjectNode patch = Json.object();
    PodEditor editor = PodEditor.of(Json.with(patch, "spec", "jobTemplate"));
    editor.spec().setAll(wanted.at(POD).deepCopy().asObject().retain("serviceAccountName"));
    ObjectNode container = test.get().tree().deepCopy().asObject();
    Optional<ObjectNode> work = BackupDisk.workVolume(wanted.at(POD), container);
    Fields.objects(wanted.at(POD), "volumes").stream()
        .filter(it -> !work.equals(Optional.of(it)))
        .forEach(editor.volumes()::add);
    container.retain("image", "env", "envFrom", PodPaths.MOUNTS).put("name", present.get().name());
    PodEditor.env(container).remove(BackupDisk.LIMIT::equals);
    editor.containers().add(container);
    return Optional.of(patch);
  }

  /** What decides which repository a CronJob opens, and with which mongod. */
  private static List<Object> access(JsonNode cronJob) {
    Container test = container(cronJob).orElseThrow();
    return List.of(
        cronJob.at(POD).path("serviceAccountName"),
        test.image(),
        test.tree().path("envFrom"),
        test.env().stream().filter(it -> it.has("value")).collect(Collectors.toSet()));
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

  private static String head(String apiVersion, String kind, DeclaredSet set) {
    JsonNode statefulSet = set.item().tree();
    return Names.head(apiVersion, kind, name(statefulSet), set)
        + "  labels:\n    %s: %s\n"
            .formatted(Labels.RESTORE_TEST_OF, Scalars.text(owner(statefulSet)));
  }

  static String pvc(DeclaredSet set, Quantity size) {
    String storageClass =
        set.pvcs().stream()
            .flatMap(it -> PvcStorageClasses.of(it).stream())
            .filter(it -> !it.isEmpty())
            .findFirst()
            .map(it -> "\n  storageClassName: " + Scalars.text(it))
            .orElse("");
    return head("v1", "PersistentVolumeClaim", set)
        + """
        spec:
          accessModes: [ReadWriteOnce]%s
          resources:
            requests:
              storage: %s
        """
            .formatted(storageClass, Scalars.text(size.text()));
  }

  static String text(DeclaredSet set, Bundle bundle, ModernizeOptions options, boolean hasPvc) {
    String version = options.isBefore(KubernetesVersion.v1(21)) ? "batch/v1beta1" : "batch/v1";
    JsonNode statefulSet = set.item().tree();
    ObjectNode template = Json.object();
    Json.with(template, "metadata", "labels")
        .put(Labels.RESTORE_TEST_OF, owner(statefulSet))
        .put(WellKnownKeys.ISTIO_INJECT, "false");
    Json.with(template, "metadata", "annotations")
        .put(WellKnownKeys.LINKERD_INJECT, "disabled")
        .put(EvictionAnnotations.KARPENTER, "true");
    follow(template, set, bundle, hasPvc, true);
    return head(version, "CronJob", set)
        + """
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
            .formatted(Labels.RESTORE_TEST_OF, Scalars.text(owner(statefulSet)))
        + Yaml.block(template).indent(8);
  }

  /** The step that gives a CronJob the members' present settings; empty if it has them. */
  static Optional<Step> update(Item cronJob, DeclaredSet set, Bundle bundle, boolean hasPvc) {
    if (!cronJob.tree().at(POD).isObject()) {
      return Optional.empty();
    }
    JsonNode present = cronJob.tree().at(POD.head());
    ObjectNode wanted = present.deepCopy().asObject();
    boolean hasOwnPlacement =
        Meta.annotation(cronJob.tree(), MaintenanceCronJob.OWN_PLACEMENT).equals("true");
    follow(wanted, set, bundle, hasPvc, !hasOwnPlacement);
    return Optional.of(
            new Step(
                cronJob,
                List.copyOf(TreeDiff.between(POD.head(), present, wanted)),
                "the images, repository and placement of " + set.item(),
                "the restore test must open the members' backups"))
        .filter(it -> !it.edits().isEmpty());
  }

  /** Derives a pod template from the members'. Its own resources and further fields stay. */
  private static void follow(
      ObjectNode template, DeclaredSet set, Bundle bundle, boolean hasPvc, boolean isPlaced) {
    JsonNode members = set.item().tree().at(PodPaths.TEMPLATE);
    for (String marks : List.of("labels", "annotations")) {
      Fields.strings(members, "metadata", marks).entrySet().stream()
          .filter(it -> SnapshotObjects.isCloudIdentity(it.getKey()))
          .forEach(it -> Json.with(template, "metadata", marks).put(it.getKey(), it.getValue()));
    }
    ObjectNode spec = Json.with(template, "spec");
    JsonNode derived = containersAndVolumes(set, hasPvc);
    for (Container container : PodTemplate.ofSpec(derived).allContainers()) {
      PodTemplate.ofSpec(spec).allContainers().stream()
          .filter(it -> it.name().equals(container.name()) && it.tree().has("resources"))
          .forEach(it -> container.tree().asObject().set("resources", it.tree().get("resources")));
      BackupMemory.raiseRestoreTest(
          container.tree(),
          Stream.concat(Stream.of(set), bundle.clusterOf(set)).map(DeclaredSet::mongod).toList());
    }
    spec.put("restartPolicy", "Never");
    spec.putIfAbsent(MaintenanceCronJob.GRACE, IntNode.valueOf(0));
    spec.put(ServiceAccountToken.AUTOMOUNT, false);
    spec.setAll(set.pod().deepCopy().asObject().retain(INHERITED));
    if (isPlaced) {
      var _ = MaintenanceCronJob.placed(spec, set, bundle);
    }
    spec.setAll(derived.asObject());
  }

  private static JsonNode containersAndVolumes(DeclaredSet set, boolean hasPvc) {
    PodEditor editor = PodEditor.ofCopy(set.template());
    ObjectNode test = container(set, hasPvc);
    BackupDisk.workVolume(editor.spec(), test)
        .map(it -> it.retain("name"))
        .ifPresent(it ->
            it.set(
                hasPvc ? "persistentVolumeClaim" : "emptyDir",
                hasPvc ? Json.object().put("claimName", name(set.item().tree())) : Json.object()));
    var _ = new AuxiliaryPod(editor).run(test);
    for (Container init : editor.pod().initContainers()) {
      PodEditor.mounts(init.tree()).removeIf(ServiceAccountToken::isMount);
      init.tree().asObject().set("resources", resources("10m", "64Mi", "256Mi"));
    }
    editor.removeUnmountedVolumes(_ -> true);
    editor.initContainers().omitIfEmpty();
    return editor.spec().retain(PodPaths.INIT_CONTAINERS, "containers", "volumes");
  }

  private static ObjectNode container(DeclaredSet set, boolean hasPvc) {
    ObjectNode backup = set.template().backup().orElseThrow().tree().deepCopy().asObject();
    ObjectNode test = PodEditor.named(CONTAINER);
    test.setAll(backup.deepCopy().retain("image", "imagePullPolicy", "command"));
    test.putArray("args").add(RestoreTestSetting.COMMAND);
    test.put("terminationMessagePolicy", "FallbackToLogsOnError");
    test.setAll(backup.deepCopy().retain("workingDir", "env", "securityContext"));
    test.setAll(followed(set.item().tree()));
    PodEditor.env(test)
        .remove(SidecarContract.ACCESS::contains)
        .remove(it -> it.matches("(SETKEEPER|SECOND)_.*") && !OWN_VARIABLES.contains(it));
    if (!hasPvc) {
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
