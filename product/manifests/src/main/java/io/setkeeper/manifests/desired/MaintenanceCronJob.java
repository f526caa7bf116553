package io.setkeeper.manifests.desired;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.text.Scalars;
import io.setkeeper.manifests.text.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The CronJob that runs {@code setkeeper maintain} from the sidecar's image. A sharded cluster has
 * one for all its parts.
 *
 * <p>Its pods have none of the members' labels, so no Service, PodDisruptionBudget or sidecar
 * selects them. They connect only to the API server.
 */
public record MaintenanceCronJob(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
  /** Whether an object is such a CronJob, or belongs to one. */
  public static boolean owns(JsonNode object) {
    return Meta.labels(object).containsKey(Labels.MAINTENANCE_OF);
  }

  /** The name of the objects for a set or cluster. */
  public static String nameFor(String owner) {
    return CronJobs.name(owner, "-maintain");
  }

  /** An object of the maintenance. No object of the user's may have its name. */
  static DesiredObject reserved(DesiredObject object, DeclaredSet set) {
    return object
        .labelled(Labels.MAINTENANCE_OF, set.deploymentName())
        .withReservedFor(Optional.of("the maintenance of " + set.deploymentName()));
  }

  /** All objects of the maintenance, if the user has turned it off. */
  Stream<Desired> unwanted() {
    if (!options.maintenance().cronJob().equals(Optional.of(false))) {
      return Stream.empty();
    }
    return Stream.of(
        new Desired.Absence(
            it -> set.deploymentName().equals(Meta.labels(it.tree()).get(Labels.MAINTENANCE_OF)),
            "removed; kubectl apply does not delete it from the cluster",
            "requested with --no-maintenance"));
  }

  /** The CronJob and its ServiceAccount, if the set has a schedule. */
  public Stream<DesiredObject> desired() {
    if (!isScheduled()) {
      return Stream.empty();
    }
    DesiredObject account =
        new Permissions(set, bundle)
            .serviceAccount(
                name(),
                "the CronJob's own identity, so that the database pods gain no permissions");
    return Stream.of(reserved(account, set), reserved(cronJob(), set));
  }

  private boolean isScheduled() {
    return MaintenanceAnnotations.isScheduled(set.item().tree()) && set.keeper().isPresent();
  }

  /** The CronJob, if it is in the files. */
  public Optional<Item> existing() {
    return bundle.find("CronJob", name(), set.item()).filter(it -> owns(it.tree()));
  }

  /** What that CronJob lacks of the members' placement; empty if it runs where they do. */
  public Optional<String> missingPlacement(Item cronJob) {
    OwnedFields placement = CronJobs.ownedPlacement(set);
    return Optional.of(placement.what())
        .filter(_ -> isScheduled() && givesPlacement())
        .filter(_ -> placement.compare(cronJob.tree(), cronJob().tree()).changes());
  }

  /** Only one part of a sharded cluster may decide, or their updates would never end. */
  private boolean givesPlacement() {
    return bundle
        .clusterOf(set)
        .filter(it -> it.is(ClusterRole.CONFIG))
        .findFirst()
        .map(it -> it.name().equals(set.name()))
        .orElse(set.cluster().isEmpty());
  }

  private String name() {
    return nameFor(set.deploymentName());
  }

  private String schedule() {
    return Meta.annotation(set.item().tree(), MaintenanceAnnotations.SCHEDULE);
  }

  private DesiredObject cronJob() {
    return DesiredObject.of(
            CronJobs.head(name(), set, options),
            this::spec,
            "renews certificates, grows volumes and rebuilds members, as far as the StatefulSet's annotations allow;"
                + " to change the policy or the schedule, run setkeeper modernize --in-place")
        .withOwned(owned());
  }

  private List<OwnedFields> owned() {
    List<OwnedFields> owned = new ArrayList<>();
    if (options.maintenance().annotations().containsKey(MaintenanceAnnotations.SCHEDULE)) {
      owned.add(
          OwnedFields.at(
              "the schedule " + schedule(),
              "requested with --maintenance-schedule",
              List.of(JsonPointer.compile("/spec/schedule"))));
    }
    if (options.imageGiven()) {
      owned.add(
          OwnedFields.at(
              "the image " + options.image(),
              "requested with --sidecar-image",
              List.of(JsonPointer.compile(CronJobs.POD + "/containers/0/image"))));
    }
    owned.add(
        OwnedFields.ifMissing(
            "ttlSecondsAfterFinished: 3600",
            "a failed Job keeps alerts such as KubeJobFailed firing until it is deleted",
            CronJobs.JOB.appendProperty("ttlSecondsAfterFinished")));
    owned.add(CronJobs.NO_GRACE);
    if (givesPlacement()) {
      owned.add(CronJobs.ownedPlacement(set));
    }
    return owned;
  }

  private String spec() {
    ObjectNode pod =
        Json.object()
            .put("serviceAccountName", name())
            .put("restartPolicy", "Never")
            .put(CronJobs.GRACE, 0)
            .setAll(CronJobs.placement(set, bundle));
    return """
    spec:
      schedule: %s
      concurrencyPolicy: Forbid
      startingDeadlineSeconds: 3600
      successfulJobsHistoryLimit: 1
      failedJobsHistoryLimit: 1
      jobTemplate:
        spec:
          # The next run resumes whatever this one leaves unfinished.
          backoffLimit: 0
          activeDeadlineSeconds: 1800
          # A failed Job keeps alerts such as KubeJobFailed firing until it is deleted.
          ttlSecondsAfterFinished: 3600
          template:
            # The proxy of a service mesh would keep the pod from finishing.
            metadata:
              labels:
                %s: %s
                sidecar.istio.io/inject: "false"
              annotations:
                linkerd.io/inject: disabled
                karpenter.sh/do-not-disrupt: "true"
            spec:
    """
            .formatted(
                Scalars.text(schedule()), Labels.MAINTENANCE_OF, Scalars.text(set.deploymentName()))
        + (Yaml.block(pod) + "\n" + container()).indent(10);
  }

  private String container() {
    ObjectNode image =
        set.keeper().orElseThrow().tree().deepCopy().asObject().retain("image", "imagePullPolicy");
    return """
    containers:
    - name: maintain
      %s
      command: [/opt/setkeeper/java/bin/java, "@/opt/setkeeper/maintain"]
      args: [%s]
      terminationMessagePolicy: FallbackToLogsOnError
      resources:
        requests:
          cpu: 50m
          memory: 192Mi
        limits:
          memory: 384Mi
      securityContext:
        runAsNonRoot: true
        readOnlyRootFilesystem: true
        allowPrivilegeEscalation: false
        capabilities:
          drop: [ALL]
        seccompProfile:
          type: RuntimeDefault
      volumeMounts:
      - name: tmp
        mountPath: /tmp
    volumes:
    - name: tmp
      emptyDir: {}
    """
        .formatted(Yaml.block(image).indent(2).strip(), Scalars.text(set.deploymentName()));
  }
}
