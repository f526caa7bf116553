package io.setkeeper.glusterfs.csi;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.glusterfs.csi.NodeDriver.Processes;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * A host of the test's own: a process in a new mount namespace, whose cgroups are plain files. So a
 * test shows that a program has left its cgroup, and leaves those of the machine alone. The process
 * ends with the test.
 */
record OwnHost(Process process) implements AutoCloseable {
  private static final String CGROUPS = "/sys/fs/cgroup";

  /**
   * Starts the host.
   *
   * @param setup shell commands that prepare its files, in its mount namespace
   */
  static OwnHost start(String setup) throws IOException {
    String script =
        """
        set -e
        mount -t tmpfs own %1$s
        mkdir %1$s/cpu %1$s/memory
        touch %1$s/cpu/cgroup.procs %1$s/memory/cgroup.procs
        mount -t tmpfs own /run
        %2$s
        echo ready
        exec cat
        """
            .formatted(CGROUPS, setup);
    Process process =
        new ProcessBuilder("unshare", "--mount", "--propagation=private", "/bin/sh", "-c", script)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    BufferedReader output = process.inputReader();
    assertThat(output.readLine()).isEqualTo("ready");
    return new OwnHost(process);
  }

  HostCommands commands() {
    return new HostCommands(new Processes(java.time.Duration.ofMinutes(5)), process.pid());
  }

  /** The host's directory in {@code /proc}. */
  Path directory() {
    return Path.of("/proc", Long.toString(process.pid()));
  }

  Path file(String path) {
    return directory().resolve("root").resolve(path.substring(1));
  }

  /** The processes that moved to the root of a cgroup hierarchy. */
  List<String> inRootOf(String controller) throws IOException {
    return Files.readAllLines(file("%s/%s/cgroup.procs".formatted(CGROUPS, controller)));
  }

  /** The other processes in the host's mount namespace, which the test has started there. */
  List<ProcessHandle> others() throws IOException {
    Path own = Files.readSymbolicLink(directory().resolve("ns/mnt"));
    return ProcessHandle.allProcesses()
        .filter(other -> other.pid() != process.pid())
        .filter(other -> own.equals(mountNamespace(other)))
        .toList();
  }

  private static Path mountNamespace(ProcessHandle process) {
    try {
      return Files.readSymbolicLink(Path.of("/proc", Long.toString(process.pid()), "ns", "mnt"));
    } catch (IOException _) {
      return Path.of("ended");
    }
  }

  @Override
  public void close() throws IOException {
    others().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    assertThat(Objects.requireNonNull(process.onExit().join()).isAlive()).isFalse();
  }
}
