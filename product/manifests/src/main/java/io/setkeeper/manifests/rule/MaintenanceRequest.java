package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.desired.MaintenanceCronJob;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.MaintenanceOptions;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.TreeDiff;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that writes the user's {@link MaintenanceOptions} into a StatefulSet's annotations. The
 * {@link MaintenanceCronJob} follows from these.
 */
final class MaintenanceRequest implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    MaintenanceOptions wanted = options.maintenance();
    JsonNode before = set.item().tree();
    ObjectNode after = before.deepCopy().asObject();
    ObjectNode annotations = Json.with(after, "metadata", "annotations");
    if (wanted.cronJob().equals(Optional.of(false))) {
      annotations.remove(MaintenanceAnnotations.SCHEDULE);
    } else {
      schedule(set, bundle, options)
          .ifPresent(it -> annotations.put(MaintenanceAnnotations.SCHEDULE, it));
    }
    new TreeMap<>(wanted.annotations()).forEach(annotations::put);
    if (Fields.strings(annotations).equals(Fields.strings(before, "metadata", "annotations"))) {
      return Stream.empty();
    }
    if (annotations.isEmpty()) {
      Json.with(after, "metadata").remove("annotations");
    }
    return Stream.of(
        new Step(
            set.item(),
            List.copyOf(TreeDiff.between(JsonPointer.empty(), before, after)),
            "annotations with the maintenance policy",
            "setkeeper maintain reads them; no pod restarts"));
  }

  /** The annotation follows a schedule that the user has edited in the CronJob. */
  private static Optional<String> schedule(
      DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return new MaintenanceCronJob(set, bundle, options)
        .existing()
        .flatMap(it -> Fields.optional(it.tree(), "spec", "schedule"))
        .or(() ->
            options
                .maintenance()
                .cronJob()
                .filter(_ -> !MaintenanceAnnotations.isScheduled(set.item().tree()))
                .map(_ -> MaintenanceOptions.DEFAULT_SCHEDULE));
  }
}
