package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Manifests;
import io.setkeeper.fixture.Signals;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two sandboxes side by side, with manifests from another directory. */
@Tag("long")
class TwoSandboxesIT {
  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private final Cli setkeeper = set.cli();
  private final Path directory = set.directory();

  /** The recipe's files with one replica, in a directory of their own. */
  private Path manifests() {
    return Manifests.copy(
        Manifests.RECIPE,
        directory.resolve("my manifests"),
        text -> text.replaceAll("(?m)^  replicas: 3$", "  replicas: 1"));
  }

  /** The same files, whose objects are in a namespace of their own. */
  private String manifestsIn(String namespace) throws IOException {
    Path copy =
        Manifests.copy(
            manifests(),
            directory.resolve(namespace),
            text ->
                text.contains("kind: StorageClass")
                    ? text
                    : text.replaceAll("(?m)^metadata:$", "$0\n  namespace: " + namespace));
    Files.writeString(
        copy.resolve("namespace.yaml"),
        "{apiVersion: v1, kind: Namespace, metadata: {name: %s}}\n".formatted(namespace));
    return copy.toString();
  }

  /** The other's set is in another namespace. Its commands find it there without being told. */
  @Test
  void oneWithAJvmForEachSidecarStopsWithoutDisturbingTheOther() throws IOException {
    try (TestSet other = TestSet.inSandbox().stopped().start()) {
      Cli two = Cli.sandbox(directory, other.cli().state());
      setkeeper.with(Map.of("SETKEEPER_SIDECARS", "processes")).up("-f", manifests().toString());
      long sidecar = Status.pid(Status.of(setkeeper), "mongo-0", "mongo-sidecar");
      assertThat(ProcessHandle.of(sidecar).flatMap(it -> it.info().commandLine()).orElseThrow())
          .contains("setkeeper-keeper");
      two.up("-f", manifestsIn("shop"));
      assertThat(setkeeper.ok("uri")).isNotEqualTo(two.ok("uri"));
      setkeeper.ok("down", "--volumes");

      assertThat(setkeeper.state()).doesNotExist();
      assertThat(Status.of(two).path("healthy").asBoolean()).isTrue();
    }
  }

  @Test
  void ctrlCEndsASandboxInTheForegroundAndKeepsItsData() {
    ProcessBuilder command =
        setkeeper.builder(
            "up", "--mongod", Cli.MONGOD, "-f", manifests().toString(), "--timeout", "180");
    try (Background up = Background.start(Terminal.heedingCtrlC(command))) {
      TestSet.patiently("a running sandbox")
          .until(() -> up.out().contains("Ctrl-C") || !up.process().isAlive());
      assertThat(up.out()).contains("Ctrl-C");

      Signals.send("INT", up.process().pid());

      assertThat(up.endsWithin(Duration.ofMinutes(1))).isTrue();
      assertThat(up.out()).contains("its data stays in");
    }
    assertThat(setkeeper.run("status").exitCode()).isEqualTo(2);
    assertThat(setkeeper.state().resolve("volumes")).isNotEmptyDirectory();
  }
}
