package io.setkeeper.manifests.rule;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.TreeDiff;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that adds, updates or removes the {@link RestoreTestCronJob} and its PVC. In a sharded
 * cluster, they are beside the config servers. The StatefulSet has the volume's size, so that a
 * restored set gets the same.
 */
public final class RestoreTestObjects implements Rule.OfSet {
  private static final String CRON_JOB = "CronJob";
  private static final String PVC = "PersistentVolumeClaim";

  /** The rule that moves the test out of the members' pods, if the user asks for it. */
  static Stream<Step> move(DeclaredSet set, ModernizeOptions options) {
    boolean hasJob = RestoreTestCronJob.nameFor(set.item().tree()).isPresent();
    if (hasJob || (!options.movesRestoreTest() && options.restoreTestVolume().isEmpty())) {
      return Stream.empty();
    }
    if (set.template().backup().isEmpty() || !options.movesRestoreTest()) {
      boolean hasBackups = set.template().backup().isPresent();
      throw new UnusableManifest(
          "%s in %s has no %s, so %s can't take effect"
              .formatted(
                  set.item(),
                  set.item().file(),
                  hasBackups ? "CronJob for its restore test" : "backups to test",
                  options.movesRestoreTest() ? "--restore-test-job" : "--restore-test-volume"),
          hasBackups ? "Add --restore-test-job" : "Add backups: --backup REPOSITORY");
    }
    boolean dropsVolume =
        options.backupWorkVolume().isEmpty()
            && !BackupDisk.needsCopy(false, set.mongod().image())
            && BackupDisk.workVolume(set.pod(), set.template().backup().get().tree())
                .filter(it -> it.has("ephemeral"))
                .isPresent();
    return Stream.of(
        PodEditor.step(
            set,
            editor -> {
              if (dropsVolume) {
                BackupWorkVolume.remove(set, editor);
              }
              BackupContainer.moveRestoreTest(editor);
            },
            "no restore test in the members' pods" + (dropsVolume ? ", and no work volume" : ""),
            "requested with --restore-test-job: a CronJob runs it"));
  }

  /** The rule that gives the StatefulSet the size of the volume. */
  static Stream<Step> annotate(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    JsonNode statefulSet = set.item().tree();
    if (RestoreTestCronJob.nameFor(statefulSet).isEmpty()) {
      return Stream.empty();
    }
    Quantity size = size(set, bundle, options);
    ObjectNode annotated = statefulSet.deepCopy().asObject();
    Json.with(annotated, "metadata", "annotations")
        .put(Annotations.RESTORE_TEST_VOLUME, size.text());
    return Stream.of(
            new Step(
                set.item(),
                List.copyOf(TreeDiff.between(JsonPointer.empty(), statefulSet, annotated)),
                "annotation %s: %s".formatted(Annotations.RESTORE_TEST_VOLUME, size),
                "the volume of the restore test; to change it, pass --restore-test-volume"))
        .filter(it -> !it.edits().isEmpty());
  }

  private static Quantity size(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    String declared = Meta.annotation(set.item().tree(), Annotations.RESTORE_TEST_VOLUME);
    if (options.restoreTestVolume().isPresent() || !declared.isEmpty()) {
      return options
          .restoreTestVolume()
          .or(() -> Quantity.parse(declared))
          .orElse(BackupDisk.NO_VOLUME);
    }
    boolean isUnwanted =
        BackupProcess.hasStaticStorage(set)
            || options.backupWorkVolume().equals(Optional.of(BackupDisk.NO_VOLUME));
    return BackupDisk.volumeFor(largestVolume(set, bundle))
        .filter(_ -> !isUnwanted)
        .orElse(BackupDisk.NO_VOLUME);
  }

  private static long largestVolume(DeclaredSet set, Bundle bundle) {
    return Stream.concat(Stream.of(set), bundle.clusterOf(set))
        .mapToLong(it -> BackupDisk.largest(it.pvcs()))
        .max()
        .orElse(0);
  }

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    if (set.is(ClusterRole.SHARD)) {
      return Stream.empty();
    }
    if (RestoreTestCronJob.nameFor(set.item().tree()).isEmpty()) {
      return Stream.of(CRON_JOB, PVC)
          .filter(_ -> options.disablesRestoreTest())
          .flatMap(kind -> find(kind, set, bundle).stream())
          .map(RestoreTestObjects::removal);
    }
    Quantity size = size(set, bundle, options);
    boolean hasPvc = !size.equals(BackupDisk.NO_VOLUME);
    Optional<Item> cronJob = find(CRON_JOB, set, bundle);
    Optional<Step> ofCronJob =
        cronJob.isPresent()
            ? RestoreTestCronJob.update(cronJob.get(), set, bundle, hasPvc)
            : Optional.of(
                adding(
                    CRON_JOB,
                    set,
                    bundle,
                    RestoreTestCronJob.text(set, bundle, options, hasPvc),
                    "runs the restore test of each new base backup in a pod of its own"));
    return Stream.concat(ofCronJob.stream(), ofPvc(set, bundle, options, size).stream());
  }

  private static Optional<Step> ofPvc(
      DeclaredSet set, Bundle bundle, ModernizeOptions options, Quantity size) {
    Optional<Item> pvc = find(PVC, set, bundle);
    if (size.equals(BackupDisk.NO_VOLUME)) {
      return pvc.map(RestoreTestObjects::removal);
    }
    if (pvc.isEmpty()) {
      String why = "the restore test's volume; it has nothing that the repository lacks";
      return Optional.of(adding(PVC, set, bundle, RestoreTestCronJob.pvc(set, size), why));
    }
    ObjectNode wanted = pvc.get().tree().deepCopy().asObject();
    options
        .restoreTestVolume()
        .ifPresent(
            it -> Json.with(wanted, "spec", "resources", "requests").put("storage", it.text()));
    options.storageClass().ifPresent(it -> Json.with(wanted, "spec").put("storageClassName", it));
    return Optional.of(
            new Step(
                pvc.get(),
                List.copyOf(TreeDiff.between(JsonPointer.empty(), pvc.get().tree(), wanted)),
                "the requested size or StorageClass",
                "if the PVC exists and can't change, delete it before you apply the files"))
        .filter(it -> !it.edits().isEmpty());
  }

  private static Step adding(String kind, DeclaredSet set, Bundle bundle, String yaml, String why) {
    String name = RestoreTestCronJob.name(set.item().tree());
    Optional<Item> other = bundle.find(kind, name, set.item());
    if (other.isPresent()) {
      throw new UnusableManifest(
          "%s in %s has a name that the restore test needs"
              .formatted(other.get(), other.get().file()),
          "Rename it");
    }
    return Step.adding(set.item(), yaml, kind + " " + name, "", why);
  }

  private static Step removal(Item item) {
    return Step.of(
        item,
        new Edit.Drop(),
        "removed",
        "nothing needs it any longer. Delete it from the cluster, too: kubectl delete %s %s"
            .formatted(item.is(PVC) ? "pvc" : "cronjob", item.name()));
  }

  private static Optional<Item> find(String kind, DeclaredSet set, Bundle bundle) {
    return bundle
        .find(kind, RestoreTestCronJob.name(set.item().tree()), set.item())
        .filter(it -> RestoreTestCronJob.owns(it.tree()));
  }

  /** What would keep the CronJob in the files from testing a set's backups. */
  public static Stream<Diagnostic> findings(DeclaredSet set, Bundle bundle) {
    Optional<Item> cronJob =
        RestoreTestCronJob.nameFor(set.item().tree()).flatMap(_ -> find(CRON_JOB, set, bundle));
    if (cronJob.isEmpty() || set.is(ClusterRole.SHARD)) {
      return Stream.empty();
    }
    Stream.Builder<Diagnostic> found = Stream.builder();
    ObjectNode wanted = RestoreTestCronJob.followed(set.item().tree());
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
    long data = largestVolume(set, bundle);
    long size = BackupDisk.largest(find(PVC, set, bundle).map(Item::tree).stream().toList());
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
