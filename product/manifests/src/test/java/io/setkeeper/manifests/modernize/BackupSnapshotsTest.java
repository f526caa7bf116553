package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.model.ModernizeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BackupSnapshotsTest {
  private static ModernizeOptions snapshots(ModernizeOptions other, String snapshotClass) {
    return new ModernizeOptions(
            other.image(), false, Optional.empty(), Optional.empty(), other.namespace())
        .withBackup(other.backup())
        .withSnapshotClass(Optional.of(snapshotClass));
  }

  private static String text(Result result) {
    return result.files().stream().map(Source::text).collect(Collectors.joining("---\n"));
  }

  @Test
  void onlyWhoAsksForSnapshotsGetsTheRightToCreatePods() throws IOException {
    assertThat(text(Modernizer.modernize(Runs.recipe(), Runs.backup())))
        .doesNotContain("mongo-snapshot");
    assertThat(text(Modernizer.modernize(Runs.recipe(), snapshots(Runs.backup(), "fast-copies"))))
        .contains(SnapshotObjects.CLASS, "fast-copies", "resourceNames: [mongo-snapshot]");
  }

  @Test
  void aSetWithBackupsGetsSnapshotsLaterAndAnotherClass() throws IOException {
    Result backedUp = Modernizer.modernize(Runs.recipe(), Runs.backup());
    Result first = Modernizer.modernize(backedUp.files(), snapshots(Runs.PLAIN, "old-class"));
    Result second = Modernizer.modernize(first.files(), snapshots(Runs.PLAIN, "new-class"));

    assertThat(Runs.what(first)).hasSize(4);
    assertThat(text(second)).isEqualTo(text(first).replace("old-class", "new-class"));
  }

  @Test
  void thePermissionsAreThoseOfTheOverlay() throws IOException {
    String overlay =
        Files.readString(Path.of("../../deploy/overlays/backup-snapshots/access.yaml"));

    assertThat(
            withoutComments(
                text(Modernizer.modernize(Runs.recipe(), snapshots(Runs.backup(), "c")))))
        .contains(withoutComments(overlay));
  }

  private static String withoutComments(String yaml) {
    return yaml.replaceAll("(?m)^#.*\\n", "");
  }

  @Test
  void aSetWithoutBackupsIsRefused() {
    assertThatThrownBy(() -> Modernizer.modernize(Runs.recipe(), snapshots(Runs.PLAIN, "c")))
        .isInstanceOf(UnusableManifest.class)
        .hasMessageContaining("has no backups");
  }
}
