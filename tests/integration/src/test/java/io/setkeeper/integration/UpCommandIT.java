package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code setkeeper up -- COMMAND}: a replica set for as long as a command runs. */
class UpCommandIT {
  private static final String SAY = "echo $MONGODB_URI $SETKEEPER_STATE";

  @TempDir private Path directory = Path.of("");

  private ProcessBuilder up(String... command) {
    List<String> all =
        new ArrayList<>(
            List.of("up", "--mongod", Cli.MONGOD, "--timeout", "180", "--replicas", "1", "--"));
    all.addAll(List.of(command));
    ProcessBuilder builder =
        Cli.sandbox(directory, directory.resolve("unused")).bare().builder(all);
    builder.environment().put("TMPDIR", directory.toString());
    return builder.redirectErrorStream(false).redirectError(directory.resolve("words").toFile());
  }

  private List<Path> sandboxes() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(path -> path.getFileName().toString().startsWith("setkeeper-")).toList();
    }
  }

  private List<String> processesOfSandboxes() {
    return ProcessHandle.allProcesses()
        .flatMap(process -> process.info().commandLine().stream())
        .filter(line -> line.contains(directory.resolve("setkeeper-").toString()))
        .toList();
  }

  @Test
  void theCommandGetsTheConnectionStringAndOnlyItsLinesAreInTheOutput() throws IOException {
    Run result = Run.of(up("sh", "-c", SAY + "; exit 7"));

    assertThat(result.exitCode()).isEqualTo(7);
    assertThat(result.out())
        .matches("mongodb://127\\.0\\.0\\.1:\\d+/\\?replicaSet=rs0 \\S*/setkeeper-\\d+\n");
    assertThat(sandboxes()).isEmpty();
  }

  @Test
  @Tag("long")
  void severalAtOnceDoNotMeet() throws Exception {
    Process one = up("sh", "-c", SAY).start();
    Process two = up("sh", "-c", SAY).start();
    String first = new String(one.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String second = new String(two.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(one.waitFor()).as(Files.readString(directory.resolve("words"))).isZero();
    assertThat(two.waitFor()).as(Files.readString(directory.resolve("words"))).isZero();
    assertThat(first.split(" ", -1)).doesNotContainAnyElementsOf(List.of(second.split(" ", -1)));
  }

  @Test
  @Tag("long")
  void aSignalEndsTheCommandAndThenTheReplicaSet() throws Exception {
    Process process = up("sh", "-c", SAY + "; exec sleep 1000").start();
    try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
      assertThat(lines.readLine()).startsWith("mongodb://");
      process.destroy();
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    }

    assertThat(sandboxes()).isEmpty();
  }

  /**
   * Its own teardown may delete the sandbox, and its arguments may look like files of arguments.
   */
  @Test
  @Tag("long")
  void theCommandMayDeleteTheSandboxAndStillDecidesTheExitCode() throws IOException {
    Path data = Files.writeString(directory.resolve("data"), "--no-such-option");
    Run result = Run.of(up("sh", "-c", "rm -r $SETKEEPER_STATE; echo $0; exit 3", "@" + data));

    assertThat(result.exitCode()).isEqualTo(3);
    assertThat(result.out()).isEqualTo("@" + data + "\n");
    await().untilAsserted(() -> assertThat(processesOfSandboxes()).isEmpty());
  }

  @Test
  void aProgramThatIsNotThereIsNamedBeforeAnythingStarts() throws IOException {
    Run result = Run.of(up("no-such-program").redirectErrorStream(true));

    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.out()).contains("no-such-program can't be run").doesNotContain("created");
  }
}
