package io.setkeeper.manifests.rule;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.text.Edit;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * The rule that adds the {@link MaintenanceCronJob} and its ServiceAccount to a set with a
 * schedule. In a sharded cluster, they are beside the config servers.
 */
final class MaintenanceSchedule implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    if (!MaintenanceAnnotations.isScheduled(set.item().tree())
        || set.keeper().isEmpty()
        || set.is(ClusterRole.SHARD)) {
      return Stream.empty();
    }
    String name = MaintenanceCronJob.name(set);
    return Stream.of(
            MaintenanceCronJob.add(
                "ServiceAccount",
                name,
                set,
                bundle,
                () -> MaintenanceCronJob.head("v1", "ServiceAccount", name, set),
                "the CronJob's own identity, so that the database pods gain no permissions"),
            MaintenanceCronJob.add(
                "CronJob",
                name,
                set,
                bundle,
                () -> MaintenanceCronJob.text(set, bundle, options),
                "renews certificates, grows volumes and rebuilds members, as far as the StatefulSet's annotations allow;"
                    + " to change the policy or the schedule, run setkeeper modernize --in-place"),
            MaintenanceCronJob.find("CronJob", name, set, bundle).stream()
                .flatMap(it -> Stream.of(updates(it, options), expiry(it), grace(it)))
                .flatMap(steps -> steps),
            MaintenanceCronJob.placementUpdate(set, bundle).stream())
        .flatMap(steps -> steps);
  }

  private static Stream<Step> updates(Item cronJob, ModernizeOptions options) {
    return Stream.concat(
        Stream.ofNullable(options.maintenance().annotations().get(MaintenanceAnnotations.SCHEDULE))
            .flatMap(
                it -> replace(cronJob, MaintenanceCronJob.SCHEDULE, it, "--maintenance-schedule")),
        options.imageGiven()
            ? replace(cronJob, MaintenanceCronJob.IMAGE, options.image(), "--sidecar-image")
            : Stream.empty());
  }

  private static Stream<Step> expiry(Item cronJob) {
    JsonNode job = cronJob.tree().at(MaintenanceCronJob.JOB);
    String entry = "ttlSecondsAfterFinished: 3600";
    return !job.isObject() || job.has("ttlSecondsAfterFinished")
        ? Stream.empty()
        : Stream.of(
            Step.of(
                cronJob,
                new Edit.Put(MaintenanceCronJob.JOB, entry, Optional.of(PodPaths.TEMPLATE_KEY)),
                entry,
                "a failed Job keeps alerts such as KubeJobFailed firing until it is deleted"));
  }

  private static Stream<Step> grace(Item cronJob) {
    JsonNode pod = cronJob.tree().at(MaintenanceCronJob.POD);
    String entry = MaintenanceCronJob.GRACE + ": 0";
    return !pod.isObject() || pod.has(MaintenanceCronJob.GRACE)
        ? Stream.empty()
        : Stream.of(
            Step.of(
                cronJob,
                new Edit.Put(MaintenanceCronJob.POD, entry, Optional.of("containers")),
                entry,
                "a pod on a dead node would never terminate, and no further run would start"));
  }

  private static Stream<Step> replace(
      Item cronJob, JsonPointer field, String value, String option) {
    JsonNode present = cronJob.tree().at(field);
    return !present.isString() || present.asString().equals(value)
        ? Stream.empty()
        : Stream.of(
            Step.of(
                cronJob,
                new Edit.Replace(field, StringNode.valueOf(value)),
                "%s in place of %s".formatted(value, present.asString()),
                "requested with " + option));
  }
}
