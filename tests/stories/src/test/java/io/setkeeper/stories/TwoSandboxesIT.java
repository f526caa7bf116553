package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Cli;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two sandboxes side by side, with manifests from another folder. */
@Tag("long")
class TwoSandboxesIT {
  @TempDir private Path folder = Path.of("");

  /** The recipe's files with one replica, in a folder of their own. */
  private Path manifests() throws IOException {
    Path copy = Files.createDirectories(folder.resolve("my manifests"));
    try (Stream<Path> files = Files.list(Path.of("../../examples/mongo"))) {
      for (Path file : files.toList()) {
        String text = Files.readString(file).replaceAll("(?m)^  replicas: 3$", "  replicas: 1");
        Files.writeString(copy.resolve(file.getFileName()), text);
      }
    }
    return copy;
  }

  /** The same files, whose objects are in a namespace of their own. */
  private String manifestsIn(String namespace) throws IOException {
    Path copy = manifests();
    try (Stream<Path> files = Files.list(copy)) {
      for (Path file : files.filter(f -> !f.toString().contains("storageclass")).toList()) {
        String text = Files.readString(file);
        Files.writeString(
            file, text.replaceAll("(?m)^metadata:$", "metadata:\n  namespace: " + namespace));
      }
    }
    Files.writeString(
        copy.resolve("namespace.yaml"),
        "{apiVersion: v1, kind: Namespace, metadata: {name: %s}}\n".formatted(namespace));
    return copy.toString();
  }

  /** The other's set is in another namespace. Its verbs find it there without being told. */
  @Test
  void oneIsNotDisturbedByTheEndOfTheOther() throws IOException {
    Cli one = Cli.sandbox(folder, folder.resolve("one"));
    Cli two = Cli.sandbox(folder, folder.resolve("two"));
    try {
      one.up("-f", manifests().toString());
      two.up("-f", manifestsIn("shop"));
      assertThat(one.ok("uri")).isNotEqualTo(two.ok("uri"));
      one.ok("down", "--volumes");

      assertThat(folder.resolve("one")).doesNotExist();
      assertThat(Status.of(two).path("healthy").asBoolean()).isTrue();
    } finally {
      one.run("down", "--volumes");
      two.run("down", "--volumes");
    }
  }

  @Test
  void aSidecarGetsAJvmOfItsOwnOnRequest() {
    Cli setkeeper = Cli.sandbox(folder, folder.resolve("apart"));
    try {
      setkeeper.with(Map.of("SETKEEPER_SIDECARS", "processes")).up("--replicas=1");

      long pid = Status.pid(Status.of(setkeeper), "mongo-0", "mongo-sidecar");
      assertThat(ProcessHandle.of(pid).flatMap(it -> it.info().commandLine()).orElseThrow())
          .contains("setkeeper-keeper");
    } finally {
      setkeeper.run("down", "--volumes");
    }
  }

  @Test
  void ctrlCEndsASandboxInTheForegroundAndKeepsItsData() throws Exception {
    Cli setkeeper = Cli.sandbox(folder, folder.resolve("front"));
    Process process =
        Terminal.heedingCtrlC(
                setkeeper.builder(
                    "up", "--mongod", Cli.MONGOD, "-f", manifests().toString(), "--timeout", "180"))
            .start();
    StringBuilder said = new StringBuilder();
    try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        said.append(line).append('\n');
        if (line.contains("Ctrl-C")) {
          interrupt(process.pid());
        }
      }
    }

    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(said).contains("its data stays in");
    assertThat(setkeeper.run("status").exitCode()).isEqualTo(2);
    assertThat(folder.resolve("front/volumes")).isNotEmptyDirectory();
  }

  private static void interrupt(long pid) throws IOException, InterruptedException {
    assertThat(new ProcessBuilder("kill", "-INT", Long.toString(pid)).start().waitFor()).isZero();
  }
}
