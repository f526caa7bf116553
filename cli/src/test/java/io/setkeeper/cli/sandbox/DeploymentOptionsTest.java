package io.setkeeper.cli.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.InProcess;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploymentOptionsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--database=shop/orders | is not the name of a database",
        "--database= | is not the name of a database",
        "--port=70000 | is not a port",
        "--uri-env=URL=x | Give only the name",
        "--seed=no-such-folder | does not exist",
        "--seed= | does not exist",
        "--seed=pom.xml | has no seed data",
        "--set-parameter=enableTestCommands | is not NAME=VALUE",
        "--mongod-option=port=1 | Use --port",
        "--mongod-option=keyFile=key | Use --auth",
        "--mongod-option=--quiet --notablescan | repeat --mongod-option"
      })
  void aMistakeIsNamedBeforeAnythingStarts(String option, String message, @TempDir Path directory) {
    Run run =
        InProcess.run(
            "up", option, "--mongod=standin", "--state", directory.toString(), "--", "true");

    assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG);
    assertThat(run.all()).contains(message);
    assertThat(directory).isEmptyDirectory();
  }
}
