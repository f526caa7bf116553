package io.setkeeper.engine;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.desired.OwnedFields;
import io.setkeeper.manifests.desired.RestoreTestCronJob;
import io.setkeeper.manifests.desired.RestoreTestFields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The CronJob that tests the backups of a running StatefulSet. */
public record LiveRestoreTest(Kube kube, Ref cronJob) {
  /** Empty if the StatefulSet's backups need none. The CronJob itself may be missing. */
  public static Optional<LiveRestoreTest> of(Kube kube, JsonNode statefulSet) {
    return RestoreTestCronJob.nameFor(statefulSet)
        .map(it -> Ref.to(Kind.CRON_JOB, Json.namespace(statefulSet), it))
        .map(it -> new LiveRestoreTest(kube, it));
  }

  /** Why the user can't give the CronJob another image or repository; empty if they can. */
  public static Optional<StepReason> obstacle(Kube kube, JsonNode statefulSet) {
    return of(kube, statefulSet)
        .filter(it -> Kube.ifAllowed(it::askToPatch).isEmpty())
        .map(it -> OperationReason.RESTORE_TEST_FORBIDDEN.with(it.cronJob.name()));
  }

  private boolean askToPatch() {
    kube.find(cronJob).ifPresent(_ -> kube.askToPatch(cronJob, Json.object()));
    return true;
  }

  /**
   * Gives the CronJob the image and the repository that a patch gives the members. It goes first,
   * because a command that is repeated does only what the StatefulSet still lacks.
   *
   * @return whether the CronJob was changed
   */
  boolean follow(JsonNode statefulSet, JsonNode patch) {
    ObjectNode patched = statefulSet.deepCopy().asObject();
    ObjectNode backup = BackupContainer.in(patched).orElseThrow();
    PodTemplate.of(patch).containers().stream()
        .filter(it -> it.name().equals(Json.text(backup, "name")))
        .forEach(it -> backup.setAll(it.tree().deepCopy().asObject().retain("image", "envFrom")));
    OwnedFields fields = RestoreTestFields.IMAGE_AND_SECRETS;
    ObjectNode wanted = RestoreTestCronJob.imageAndSecrets(patched);
    if (!fields.compare(RestoreTestCronJob.imageAndSecrets(statefulSet), wanted).changes()) {
      return false;
    }
    Optional<ObjectNode> found = kube.find(cronJob);
    if (found.flatMap(RestoreTestCronJob::container).isEmpty()) {
      return false;
    }
    kube.patch(cronJob, fields.compare(found.get(), wanted).forApiServer());
    deletePendingPods(found.get());
    return true;
  }

  /** A pod that can't start with the former settings would block the schedule for a day. */
  private void deletePendingPods(JsonNode found) {
    String selector = Labels.RESTORE_TEST_OF + "=" + Meta.labels(found).get(Labels.RESTORE_TEST_OF);
    for (JsonNode pod : kube.list(Kind.POD, cronJob.namespace(), selector)) {
      if (Json.text(pod, "status", "phase").equals("Pending")) {
        kube.deleteIfSame(Ref.to(Kind.POD, cronJob.namespace(), Json.name(pod)).path(), pod);
      }
    }
  }

  /** Starts a run ahead of the schedule; false if the user may not, or there is no CronJob. */
  public boolean start() {
    Optional<ObjectNode> found = kube.findIfAllowed(cronJob);
    if (found.isEmpty()) {
      return false;
    }
    try {
      kube.createAt(
          "/apis/batch/v1/namespaces/%s/jobs".formatted(cronJob.namespace()),
          RestoreTestCronJob.job(found.get()));
      return true;
    } catch (ApiException leftToTheSchedule) {
      return false;
    }
  }
}
