package io.setkeeper.manifests.rule;

import io.setkeeper.core.backup.PauseWritesSetting;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.BackupSupport;
import java.util.stream.Stream;

/** The rule that lets base backups pause the writes, if the user asks for it. */
final class BackupPauseWrites implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    if (!options.pausesWrites() || BackupSupport.pausesWrites(set.template())) {
      return Stream.empty();
    }
    if (set.template().backup().isEmpty()) {
      throw new UnusableManifest(
          "%s in %s has no backup container, so --backup-pause-writes has nothing to change"
              .formatted(set.item(), set.item().file()),
          "Add backups: --backup REPOSITORY");
    }
    return Stream.of(
        PodEditor.step(
            set,
            editor ->
                PodEditor.env(editor.pod().backup().orElseThrow().tree())
                    .put(PodEditor.variable(PauseWritesSetting.VARIABLE, "true")),
            "base backups may pause the writes",
            "requested with --backup-pause-writes: one or two members have none to spare"));
  }
}
