package io.setkeeper.glusterfs.local;

import io.setkeeper.system.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The processes of a {@link PrivateGluster}: a glusterd, and one for each volume. */
public final class GlusterProcesses {
  private static final long GRACE_SECONDS = 10;
  private static final String DIRECTORIES = "/usr/sbin:/usr/local/sbin:/usr/bin";

  private GlusterProcesses() {}

  /** What this machine lacks for them, as the end of a sentence; empty if it has everything. */
  public static Optional<String> lack() {
    if (!"root".equals(System.getProperty("user.name"))) {
      return Optional.of("needs root");
    }
    if (!Files.exists(Path.of("/dev/fuse"))) {
      return Optional.of("needs /dev/fuse");
    }
    return SearchPath.find(DIRECTORIES, "glusterd").isPresent()
        ? Optional.empty()
        : Optional.of("needs glusterd (Debian: apt-get install glusterfs-server)");
  }

  static Process glusterd(Path directory, String address) throws IOException {
    Path log = Files.createDirectories(directory.resolve("log"));
    Path run = Files.createDirectories(directory.resolve("run"));
    Path work = Files.createDirectories(directory.resolve("work"));
    return new ProcessBuilder(
            "glusterd",
            "--no-daemon",
            "--log-file=" + log.resolve("glusterd.log"),
            "--pid-file=" + run.resolve("glusterd.pid"),
            "--xlator-option=management.working-directory=" + work,
            "--xlator-option=management.run-directory=" + run,
            "--xlator-option=management.glusterd-sockfile=" + directory.resolve("glusterd.sock"),
            "--xlator-option=management.transport.socket.bind-address=" + address,
            // The bricks' logs go there, too.
            "--xlator-option=management.cluster-test-mode=" + log)
        .redirectErrorStream(true)
        .redirectOutput(log.resolve("output").toFile())
        .start();
  }

  /** Ends the processes that belong to a directory, those of a killed sandbox, too. */
  static void end(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    List<ProcessHandle> processes;
    try (Stream<Path> files = Files.walk(directory.resolve("run"))) {
      processes =
          files
              .filter(file -> file.toString().endsWith(".pid"))
              .flatMap(file -> process(file, directory).stream())
              .toList();
    } catch (java.nio.file.NoSuchFileException neverStarted) {
      return;
    }
    processes.forEach(ProcessHandle::destroy);
    for (ProcessHandle process : processes) {
      CompletableFuture<ProcessHandle> end = process.onExit();
      var _ =
          end.completeOnTimeout(process, GRACE_SECONDS, TimeUnit.SECONDS)
              .thenRun(process::destroyForcibly)
              .join();
    }
  }

  /**
   * The process that a file names. Its number may belong to another program by now, such as a brick
   * of the system's own GlusterFS. So the process must have the directory among its arguments.
   */
  private static Optional<ProcessHandle> process(Path file, Path directory) {
    try {
      String number = Files.readString(file).strip();
      return number.matches("[0-9]{1,18}")
          ? ProcessHandle.of(Long.parseLong(number))
              .filter(process -> arguments(process).contains(directory + "/"))
          : Optional.empty();
    } catch (IOException gone) {
      return Optional.empty();
    }
  }

  private static String arguments(ProcessHandle process) {
    try {
      return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline"));
    } catch (IOException ended) {
      return "";
    }
  }
}
