package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.desired.RestoreTestCronJob;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.text.TreeDiff;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The rules that write the options of the {@link RestoreTestCronJob} into a StatefulSet. */
final class RestoreTestRequest {
  private RestoreTestRequest() {}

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
    Quantity size = new RestoreTestCronJob(set, bundle, options).volumeSize();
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
}
