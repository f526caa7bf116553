package io.setkeeper.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PinnedResticTest {
  private final Path published;
  private final PinnedRestic.Source release;
  private final PinnedRestic.Source unavailable;

  PinnedResticTest(@TempDir Path directory) throws IOException {
    published = directory.resolve("published");
    try (var out = new BZip2CompressorOutputStream(Files.newOutputStream(published))) {
      out.write('r');
    }
    Path archive = directory.resolve("restic.bz2");
    release =
        new PinnedRestic.Source(
            List.of("cp", published.toString(), archive.toString()),
            archive,
            PinnedRestic.sha256(published));
    unavailable = new PinnedRestic.Source(List.of("false"), directory.resolve("none"), "");
  }

  @Test
  void theFirstAvailableSourceIsUnpackedAndLaterReused() throws IOException {
    Path restic = PinnedRestic.fetch(List.of(unavailable, release));
    Files.delete(published);

    assertThat(restic).hasContent("r").isExecutable();
    assertThat(PinnedRestic.fetch(List.of(release))).isEqualTo(restic);
  }

  @Test
  void aDownloadWithAnotherChecksumFailsTheBuild() throws IOException {
    Files.writeString(published, "other");

    assertThatThrownBy(() -> PinnedRestic.fetch(List.of(release)))
        .hasMessageContaining("does not have the SHA-256");
  }

  @Test
  void anOfflineBuildFailsAndNamesTheOptionForAnotherRestic() {
    assertThatThrownBy(() -> PinnedRestic.fetch(List.of(unavailable)))
        .isInstanceOf(Unbuildable.class)
        .hasMessageContainingAll("can't be downloaded", "-Dimage.restic=installed");
  }
}
