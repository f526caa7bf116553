package io.setkeeper.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runner of the command, with a shell script in the place of the command. */
class CliTest {
  private static Cli script(String text) {
    return script(text, Run.SHORT);
  }

  private static Cli script(String text, Duration timeout) {
    return new Cli(() -> new ProcessBuilder("sh", "-c", text, "sh"), List.of(), timeout);
  }

  @Test
  void thePlaceFollowsTheArguments() {
    Cli echo = script("echo \"$@\"").at("--state", "here");

    assertThat(echo.ok("status", "-o", "json")).isEqualTo("status -o json --state here");
    assertThat(echo.bare().ok("modernize")).isEqualTo("modernize");
    assertThat(echo.state()).isEqualTo(Path.of("here"));
  }

  @Test
  void aCallGetsItsVariablesAndItsInput(@TempDir Path directory) throws IOException {
    Cli cat = script("echo $USER_NAME; cat").with(Map.of("USER_NAME", "ann"));
    Path password = Files.writeString(directory.resolve("password"), "sesame");

    assertThat(cat.ok()).isEqualTo("ann");
    assertThat(cat.reading(password).ok()).isEqualTo("ann\nsesame");
  }

  @Test
  void aFailedCallShowsBothStreams() {
    Cli failing = script("echo so far; echo refused >&2; exit 2");

    assertThat(failing.run())
        .extracting(Run::exitCode, Run::out, Run::err)
        .containsExactly(2, "so far\n", "refused\n");
    assertThatThrownBy(failing::ok).hasMessageEndingWith("exit code 2\nso far\nrefused\n");
  }

  @Test
  void errorsGoWhereTheTestHasSentThem(@TempDir Path directory) {
    Path errors = directory.resolve("errors");

    Run run = Run.of(script("echo refused >&2").builder().redirectError(errors.toFile()));

    assertThat(run.all()).isEmpty();
    assertThat(errors).hasContent("refused");
  }

  @Test
  void theStatusOfAnUnhealthySetIsAnAnswerButARefusalIsNot() {
    assertThat(script("printf {}; exit 1").status()).isEqualTo("{}");
    assertThatThrownBy(script("exit 2")::status).hasMessageContaining("exit code 2");
  }

  @Test
  void aCallThatDoesNotEndFailsTheTest() {
    assertThatThrownBy(script("exec sleep 600", Duration.ofMillis(50))::run)
        .hasMessageContaining("did not end");
  }

  @Test
  void aCallIsKilledAtTheLine() {
    List<String> lines =
        script("echo $$; echo Replacing >&2; echo later; exec sleep 600")
            .linesUntil("Replacing"::equals, Run.SHORT);

    assertThat(lines).hasSize(2).endsWith("Replacing");
    ProcessHandle.of(Long.parseLong(lines.getFirst()))
        .ifPresent(left -> assertThat(left.onExit()).succeedsWithin(Duration.ofMinutes(1)));
  }

  @Test
  void theWaitForALineEndsWhenTheTimeIsUp() {
    assertThat(script("exec sleep 600").linesUntil(_ -> true, Duration.ofMillis(50))).isEmpty();
  }

  @Test
  void aCallThatEndsBeforeTheLineFailsTheTest() {
    assertThatThrownBy(() -> script("echo Nothing to do").killAt("Replacing"))
        .hasMessageContainingAll("did not print 'Replacing'", "Nothing to do");
  }
}
