package io.setkeeper.cli;

import static io.setkeeper.cli.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Run;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The options for a sidecar's image from which the name of the backup's image does not follow. */
class OwnImagesTest {
  private static final String SIDECAR = "registry.example/db/helper:1";
  private static final String BACKUP = "registry.example/db/saver:1";

  private static Run modernize(String... more) {
    Stream<String> args =
        Stream.of("modernize", "../examples/mongo", "--image=" + SIDECAR, "--backup=/backups");
    return run(Stream.concat(args, Stream.of(more)).toArray(String[]::new));
  }

  @Test
  void modernizeAsksForTheBackupsImageAndTakesIt() {
    Run refused = modernize();

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains(SIDECAR, "--backup-image IMAGE");
    assertThat(modernize("--backup-image=" + BACKUP).out())
        .contains("image: " + SIDECAR, "image: " + BACKUP);
  }
}
