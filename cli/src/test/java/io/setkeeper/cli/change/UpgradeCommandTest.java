package io.setkeeper.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.InProcess;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeCommandTest {
  @ParameterizedTest
  @CsvSource({
    "--finish, 7.0=mongo:7.0, --via needs --to",
    "--to=8.0, 8.0=mongo:8.0, does not name a version before 8.0",
    "--to=8.0, 7.0.14=mongo:7.0.14, does not name a version before 8.0",
    "--to=8.0, 7.0=, Write it as --via 7.0=IMAGE",
    "--to=8.0, 7.0=mongo:8.0, 'names MongoDB 8.0, not 7.0'",
    "--to=8.0, mongo:7.0, --via"
  })
  void anImageOnTheWayNeedsAReleaseBeforeTheLastOne(
      String goal, String via, String message, @TempDir Path directory) {
    Run run = InProcess.run("upgrade", goal, "--via", via, "--state", directory.toString());

    assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG);
    assertThat(run.all()).contains(message);
  }

  @Test
  void bothAnswersToTheOfferOfABackupAreRefusedBeforeTheSetIsRead(@TempDir Path directory) {
    Run run =
        InProcess.run(
            "upgrade",
            "--finish",
            "--backup-first",
            "--no-backup-first",
            "--state",
            directory.toString());

    assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG);
    assertThat(run.all()).contains("can't be combined with --no-backup-first");
  }
}
