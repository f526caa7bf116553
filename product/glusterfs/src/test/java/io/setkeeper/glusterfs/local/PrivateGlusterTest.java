package io.setkeeper.glusterfs.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.glusterfs.gluster.GlusterFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a sandbox's GlusterFS does with a directory that an earlier run has left. */
class PrivateGlusterTest {
  private final List<Process> processes = new ArrayList<>();
  @TempDir private Path root = Path.of("");

  @AfterEach
  void endProcesses() {
    processes.forEach(Process::destroyForcibly);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "GlusterFS runs only on Linux")
  void theDaemonAndTheBricksOfAKilledRunAreEnded() throws IOException {
    Path directory = root.resolve("gluster");
    Process daemon = processOf(directory);
    Process brick = processOf(directory);
    write(directory.resolve("run/glusterd.pid"), daemon.pid() + "\n");
    write(directory.resolve("run/vols/data/brick.pid"), brick.pid() + "\n");
    write(directory.resolve("run/vols/stopped/brick.pid"), "");

    PrivateGluster.endLeftovers(directory);

    assertThat(daemon.toHandle().isAlive()).isFalse();
    assertThat(brick.toHandle().isAlive()).isFalse();
  }

  @Test
  void aProcessOfAnotherDirectoryThatHasTheNumberNowStays() throws IOException {
    Path directory = root.resolve("gluster");
    Process other = processOf(root.resolve("gluster-2"));
    write(directory.resolve("run/glusterd.pid"), other.pid() + "\n");

    PrivateGluster.endLeftovers(directory);

    assertThat(other.toHandle().isAlive()).isTrue();
  }

  @Test
  void aDirectoryInWhichNothingRanHasNoLeftovers() {
    assertThatCode(() -> PrivateGluster.endLeftovers(root)).doesNotThrowAnyException();
    assertThatCode(() -> PrivateGluster.endLeftovers(root.resolve("missing")))
        .doesNotThrowAnyException();
  }

  @Test
  void aCopiedDirectoryIsRefusedBeforeAnythingStarts() throws IOException {
    Path original = root.resolve("original");
    Path copy = root.resolve("copy");
    write(copy.resolve("place"), original.toString());

    assertThatThrownBy(() -> PrivateGluster.start(copy, InetAddress.getLoopbackAddress()).close())
        .isInstanceOf(GlusterFailure.class)
        .hasMessageEndingWith("was created in %s, and works only there", original);
    assertThat(copy.resolve("place")).hasContent(original.toString());
    assertThat(copy.resolve("run")).doesNotExist();
  }

  /** A process that runs until it is ended, with a file of the directory among its arguments. */
  private Process processOf(Path directory) throws IOException {
    Process process =
        new ProcessBuilder("sh", "-c", "echo; read line", directory.resolve("log").toString())
            .start();
    processes.add(process);
    assertThat(process.getInputStream().read()).isEqualTo('\n');
    return process;
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.resolveSibling(".").normalize());
    Files.writeString(file, text);
  }
}
