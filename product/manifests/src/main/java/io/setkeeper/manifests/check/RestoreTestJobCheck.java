package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.desired.RestoreTestCronJob;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.template.BackupDisk;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The check that the CronJob in the files can test a set's backups. */
final class RestoreTestJobCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    Bundle files = scope.objects();
    RestoreTestCronJob test =
        new RestoreTestCronJob(set, files, ModernizeOptions.unchanged(files.namespace(set.item())));
    Optional<Item> cronJob =
        RestoreTestCronJob.nameFor(set.item().tree()).flatMap(_ -> test.existing("CronJob"));
    if (cronJob.isEmpty() || set.is(ClusterRole.SHARD)) {
      return Stream.empty();
    }
    Stream.Builder<Diagnostic> found = Stream.builder();
    JsonNode wanted =
        RestoreTestCronJob.container(RestoreTestCronJob.imageAndSecrets(set.item().tree()))
            .orElseThrow()
            .tree();
    if (RestoreTestCronJob.container(cronJob.get().tree())
        .filter(it -> it.image().equals(Json.text(wanted, "image")))
        // A check sees only the sources that the files lack. It has the others' variables.
        .filter(it ->
            Fields.objects(it.tree(), "envFrom").containsAll(Fields.objects(wanted, "envFrom")))
        .isEmpty()) {
      found.add(
          CheckCode.BACKUP.warning(
              cronJob.get(),
              "it has another image or other Secrets than the backups of %s, so it may not test them"
                  .formatted(set.item()),
              "Run setkeeper modernize, which copies them"));
    }
    long data = test.largestVolume();
    long size =
        BackupDisk.largest(
            test.existing("PersistentVolumeClaim").map(Item::tree).stream().toList());
    boolean isOnNode =
        RestoreTestCronJob.container(cronJob.get().tree())
            .filter(it -> it.hasVariable(BackupDisk.LIMIT))
            .filter(it -> !Json.has(it.tree(), "resources", "requests", BackupDisk.RESOURCE))
            .isPresent();
    if (isOnNode ? data > BackupDisk.LARGE_FOR_A_NODE : size > 0 && size < data) {
      found.add(
          CheckCode.BACKUP.warning(
              cronJob.get(),
              "the restore test copies up to %s to %s, and fails once the data has outgrown it"
                  .formatted(Quantity.of(data), isOnNode ? "the node's disk" : "a smaller volume"),
              "Run setkeeper modernize --restore-test-volume %s, or set the chart's backup.restoreTestJob.volumeSize"
                  .formatted(BackupDisk.volumeFor(data).orElse(Quantity.of(2 * data)))));
    }
    return found.build();
  }
}
