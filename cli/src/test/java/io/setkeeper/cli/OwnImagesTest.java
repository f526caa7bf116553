package io.setkeeper.cli;

import static io.setkeeper.cli.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The options for a sidecar's image from which the name of the backup's image does not follow. */
class OwnImagesTest {
  private static final String SIDECAR = "registry.example/db/helper:1";
  private static final String BACKUP = "registry.example/db/saver:1";

  @TempDir private Path directory = Path.of("");

  private Run modernize(String... more) {
    Stream<String> args =
        Stream.of(
            "modernize",
            "../examples/mongo",
            "--sidecar-image=" + SIDECAR,
            "--backup=/backups",
            "-o=" + directory);
    return run(Stream.concat(args, Stream.of(more)).toArray(String[]::new));
  }

  @Test
  void modernizeAsksForTheBackupsImageAndTakesIt() {
    Run refused = modernize();

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains(SIDECAR, "--backup-image IMAGE");
    modernize("--backup-image=" + BACKUP).succeeded();
    assertThat(directory.resolve("statefulset-mongo.yaml"))
        .content()
        .contains("image: " + SIDECAR, "image: " + BACKUP);
  }
}
