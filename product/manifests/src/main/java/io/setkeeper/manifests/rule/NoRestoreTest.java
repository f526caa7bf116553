package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import java.util.stream.Stream;

/** The rule that turns a set's restore test off, if the user asks for it. */
final class NoRestoreTest implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    if (!options.disablesRestoreTest()) {
      return Stream.empty();
    }
    Container backup =
        set.template()
            .backup()
            .orElseThrow(() ->
                new UnusableManifest(
                    "%s in %s has no backup container, so --no-restore-test has nothing to change"
                        .formatted(set.item(), set.item().file()),
                    "Add backups: --backup REPOSITORY"));
    Step step =
        PodEditor.step(
            set,
            BackupContainer::disableRestoreTest,
            "no restore test",
            "requested with --no-restore-test: the container %s needs less memory"
                .formatted(backup.name()));
    return step.edits().isEmpty() ? Stream.empty() : Stream.of(step);
  }
}
