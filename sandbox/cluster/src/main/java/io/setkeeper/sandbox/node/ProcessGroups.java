package io.setkeeper.sandbox.node;

import io.setkeeper.sandbox.image.Launch;
import io.setkeeper.system.Signals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The process groups of containers. Where the machine has setsid (Linux), each container gets its
 * own session and process group. Signals from a terminal, such as Ctrl-C, then do not reach it, and
 * its children can be found after it has exited.
 */
public final class ProcessGroups {
  private static final boolean SETSID = Files.isExecutable(Path.of("/usr/bin/setsid"));

  private ProcessGroups() {}

  /** The command that runs another one in its own session, with the same process ID. */
  public static List<String> inOwnSession(List<String> command) {
    return SETSID
        ? Stream.concat(Stream.of("/usr/bin/setsid"), command.stream()).toList()
        : command;
  }

  /** Starts a process in its own group, with its errors in its output. */
  static Process start(Launch launch, Path directory) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(inOwnSession(launch.command()))
            .directory(directory.toFile())
            .redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().putAll(launch.environment());
    return builder.start();
  }

  /** Sends SIGKILL to a process that was started with {@link #start}, and to all its children. */
  static void kill(long pid) {
    List<ProcessHandle> tree =
        ProcessHandle.of(pid).stream()
            .flatMap(p -> Stream.concat(p.descendants(), Stream.of(p)))
            .toList();
    if (SETSID) {
      Signals.send("KILL", -pid);
    }
    tree.forEach(ProcessHandle::destroyForcibly);
  }
}
