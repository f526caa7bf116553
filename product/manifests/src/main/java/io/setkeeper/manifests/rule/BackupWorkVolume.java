package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that moves the backups' work directory to a generic ephemeral volume, if the user asks
 * for it.
 */
final class BackupWorkVolume implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    if (options.backupWorkVolume().equals(Optional.of(BackupDisk.NO_VOLUME))) {
      return volume(set, set.template()).has("ephemeral")
          ? Stream.of(
              PodEditor.step(
                  set,
                  editor -> remove(set, editor),
                  "no work volume for the backups",
                  "requested with --backup-work-volume: backups use the node's disk"))
          : Stream.empty();
    }
    return options.backupWorkVolume().stream()
        .filter(size ->
            !volume(set, set.template())
                .at("/ephemeral/volumeClaimTemplate/spec/resources/requests/storage")
                .asString("")
                .equals(size.text()))
        .map(size ->
            PodEditor.step(
                set,
                editor -> change(set, editor, size, options),
                "a work volume of %s for the backups".formatted(size),
                "requested with --backup-work-volume: backups do not use the node's disk"));
  }

  static void remove(DeclaredSet set, PodEditor editor) {
    volume(set, editor.pod()).retain("name").putObject("emptyDir");
    if (Json.text(editor.annotations(), BackupDisk.EVICTABLE).equals("backup-program")) {
      editor.annotations().put(BackupDisk.EVICTABLE, "backup-program,backup-work");
    }
  }

  static void change(DeclaredSet set, PodEditor editor, Quantity size, ModernizeOptions options) {
    boolean isNew = !volume(set, editor.pod()).has("ephemeral");
    ObjectNode pvc =
        Json.with(
            volume(set, editor.pod()).retain("name", "ephemeral"),
            "ephemeral",
            "volumeClaimTemplate",
            "spec");
    // A cluster may have no default class, and the restarted member would then stay pending.
    Optional<String> ofData =
        set.pvcs().stream()
            .flatMap(it -> PvcStorageClasses.of(it).stream())
            .filter(it -> isNew && !it.isEmpty())
            .findFirst();
    options.storageClass().or(() -> ofData).ifPresent(name -> pvc.put("storageClassName", name));
    pvc.putArray("accessModes").add("ReadWriteOnce");
    Json.with(pvc, "resources", "requests").put("storage", size.text());
    // These limits apply only to the node's disk.
    PodEditor.env(editor.pod().backup().orElseThrow().tree())
        .remove(Set.of(BackupDisk.LIMIT, BackupDisk.VOLUME_LIMIT)::contains);
  }

  private static ObjectNode volume(DeclaredSet set, PodTemplate pod) {
    return pod.backup()
        .flatMap(backup -> BackupDisk.workVolume(pod.spec(), backup.tree()))
        .orElseThrow(() ->
            new UnusableManifest(
                "%s in %s has no backup container with a work directory, so --backup-work-volume has nothing to change"
                    .formatted(set.item(), set.item().file()),
                "Add backups: --backup REPOSITORY"));
  }
}
