package io.setkeeper.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.InProcess;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RotateCommandTest {
  @ParameterizedTest
  @CsvSource({
    "key-file, --key-file, openssl rand",
    "certificates, --certificate, in PEM",
    "certificates, --ca, in PEM"
  })
  void aFileThatIsNotThereIsNamed(
      String subcommand, String option, String remedy, @TempDir Path directory) {
    String file = directory.resolve("gone").toString();
    Run run = InProcess.run("rotate", subcommand, option, file, "--state", directory.toString());

    assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG);
    assertThat(run.all()).contains(file + " can't be read", remedy);
  }
}
