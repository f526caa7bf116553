package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.template.BackupImageName;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.ImageName;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The check that a set with a sidecar from the user's registry takes its backup program there, and
 * pins both or neither.
 */
final class BackupImageCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    Optional<String> pushed =
        set.keeper()
            .filter(Container::isSetkeeper)
            .map(Container::image)
            .filter(
                image -> BackupImageName.beside(image).filter(BackupImageName::isLocal).isEmpty());
    return pushed.stream()
        .flatMap(sidecar ->
            set.template().initContainers().stream()
                .filter(Container::installsBackup)
                .flatMap(program ->
                    BackupImageName.isLocal(program.image())
                        ? Stream.of(finding(set, program, sidecar))
                        : unpinned(set, program, sidecar)));
  }

  /** The name is derived from the sidecar's, but the digest can't be. */
  private static Stream<Diagnostic> unpinned(DeclaredSet set, Container program, String sidecar) {
    return ImageName.isPinned(sidecar) && !ImageName.isPinned(program.image())
        ? Stream.of(
            CheckCode.UNPINNED_IMAGE.warning(
                set.item(),
                "the sidecar's image is pinned by its digest, but %s of container %s is not"
                    .formatted(program.image(), program.name()),
                "Specify it with its own digest: with --backup-image, or the chart's backup.image"))
        : Stream.empty();
  }

  private static Diagnostic finding(DeclaredSet set, Container program, String sidecar) {
    return CheckCode.BACKUP_IMAGE.warning(
        set.item(),
        ("container %s has the image %s, and the sidecar has %s: Setkeeper publishes no"
                + " backup image under that name")
            .formatted(program.name(), program.image(), sidecar),
        "Specify the image in your registry: with modernize --backup-image, or the chart's"
            + " backup.image (docs/deploy/images.md#push-the-images)");
  }
}
