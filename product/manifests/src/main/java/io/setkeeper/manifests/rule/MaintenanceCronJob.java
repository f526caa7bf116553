package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.KubernetesVersion;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.text.Scalars;
import io.setkeeper.manifests.text.TreeDiff;
import io.setkeeper.manifests.text.Yaml;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.Adler32;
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
public final class MaintenanceCronJob {

  static final JsonPointer SCHEDULE = JsonPointer.compile("/spec/schedule");
  static final JsonPointer IMAGE =
      JsonPointer.compile("/spec/jobTemplate" + PodPaths.POD + "/containers/0/image");

  static final JsonPointer JOB = JsonPointer.compile("/spec/jobTemplate/spec");
  static final JsonPointer POD = JsonPointer.compile("/spec/jobTemplate" + PodPaths.POD);

  /** With {@code "true"} in this annotation, a CronJob does not follow the members' placement. */
  public static final String OWN_PLACEMENT = Annotations.MAINTAIN_PREFIX + "own-placement";

  /**
   * The grace period of every CronJob's pods, which is zero. A Job does not finish while its pod is
   * terminating, and only the pod's kubelet ends a grace period. So a pod on a dead node would hold
   * up its CronJob and its volume for good. Without a grace period, the eviction deletes it at
   * once.
   *
   * <p>If the node is only cut off, the pod may still run beside the next one. That of the
   * maintenance acts only through the API server, which rejects the token of a deleted pod. That of
   * a restore test only adds a result to the repository. A pull keeps restic's lock.
   */
  static final String GRACE = "terminationGracePeriodSeconds";

  private static final String SUFFIX = "-maintain";
  private static final int LONGEST_NAME = 52;

  private MaintenanceCronJob() {}

  /** Whether an object is such a CronJob, or belongs to one. */
  public static boolean owns(JsonNode object) {
    return Meta.labels(object).containsKey(Labels.MAINTENANCE_OF);
  }

  /** The name of the objects for a set or cluster. A long one is shortened as in the chart. */
  public static String nameFor(String owner) {
    return cronJobName(owner, SUFFIX);
  }

  static String cronJobName(String owner, String suffix) {
    if (owner.length() + suffix.length() <= LONGEST_NAME) {
      return owner + suffix;
    }
    Adler32 checksum = new Adler32();
    checksum.update(owner.getBytes(StandardCharsets.UTF_8));
    String end = checksum.getValue() + suffix;
    return owner.substring(0, 32 + end.length() <= LONGEST_NAME ? 32 : 29) + end;
  }

  /** The name of the CronJob and of its ServiceAccount. */
  static String name(DeclaredSet set) {
    return nameFor(set.deploymentName());
  }

  static String head(String apiVersion, String kind, String name, DeclaredSet set) {
    return Names.head(apiVersion, kind, name, set)
        + "  labels:\n    %s: %s\n"
            .formatted(Labels.MAINTENANCE_OF, Scalars.text(set.deploymentName()));
  }

  /** The object of this kind and name, if the files have it with the label. */
  static Optional<Item> find(String kind, String name, DeclaredSet set, Bundle bundle) {
    return bundle.find(kind, name, set.item()).filter(it -> owns(it.tree()));
  }

  /**
   * The step that adds an object, if the files lack it.
   *
   * @throws UnusableManifest if an object of the user's has its name
   */
  static Stream<Step> add(
      String kind, String name, DeclaredSet set, Bundle bundle, Supplier<String> yaml, String why) {
    Optional<Item> present = bundle.find(kind, name, set.item());
    if (present.isEmpty()) {
      return Stream.of(Step.adding(set.item(), yaml.get(), kind + " " + name, "", why));
    }
    if (!owns(present.get().tree())) {
      throw new UnusableManifest(
          "%s in %s has a name that the maintenance of %s needs"
              .formatted(present.get(), present.get().file(), set.deploymentName()),
          "Rename it. If it is meant for that, give it the label %s: %s"
              .formatted(Labels.MAINTENANCE_OF, set.deploymentName()));
    }
    return Stream.empty();
  }

  static String text(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    String version = options.isBefore(KubernetesVersion.v1(21)) ? "batch/v1beta1" : "batch/v1";
    String schedule = Meta.annotation(set.item().tree(), MaintenanceAnnotations.SCHEDULE);
    return head(version, "CronJob", name(set), set)
        + """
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
                Scalars.text(schedule), Labels.MAINTENANCE_OF, Scalars.text(set.deploymentName()))
        + (Yaml.block(podFields(set, bundle)) + "\n" + container(set)).indent(10);
  }

  /** The step that lets a set's CronJob run where its members now run; empty if it does. */
  public static Optional<Step> placementUpdate(DeclaredSet set, Bundle bundle) {
    return find("CronJob", name(set), set, bundle)
        .filter(_ ->
            bundle
                .clusterOf(set)
                .filter(it -> it.is(ClusterRole.CONFIG))
                .findFirst()
                .map(it -> it.name().equals(set.name()))
                .orElse(set.cluster().isEmpty()))
        .filter(it ->
            it.tree().at(POD).isObject()
                && !Meta.annotation(it.tree(), OWN_PLACEMENT).equals("true"))
        .map(it ->
            new Step(
                it,
                List.copyOf(
                    TreeDiff.between(
                        POD,
                        it.tree().at(POD),
                        placed(it.tree().at(POD).deepCopy().asObject(), set, bundle))),
                "the node selector, node affinity, tolerations and pull Secrets of " + set.item(),
                "its pods must be able to start where the members do"))
        .filter(it -> !it.edits().isEmpty());
  }

  private static ObjectNode podFields(DeclaredSet set, Bundle bundle) {
    return placed(
        Json.object()
            .put("serviceAccountName", name(set))
            .put("restartPolicy", "Never")
            .put(GRACE, 0),
        set,
        bundle);
  }

  /**
   * The pod runs where the members may run, and pulls its image as they do. A field that the
   * members lack stays, because the user may have added it.
   */
  static ObjectNode placed(ObjectNode pod, DeclaredSet set, Bundle bundle) {
    if (Json.at(set.pod(), "affinity", "nodeAffinity") instanceof ObjectNode ofMembers) {
      Json.with(pod, "affinity").set("nodeAffinity", ofMembers.deepCopy());
    }
    bundle
        .find("ServiceAccount", Names.account(set), set.item())
        .ifPresent(it -> pod.setAll(it.tree().deepCopy().asObject().retain("imagePullSecrets")));
    return pod.setAll(
        set.pod().deepCopy().asObject().retain("imagePullSecrets", "nodeSelector", "tolerations"));
  }

  private static String container(DeclaredSet set) {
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
