package io.setkeeper.sandbox.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The process groups of containers. Where the machine has setsid (Linux), each container gets its
 * own session and process group. Signals from a terminal, such as Ctrl-C, then do not reach it, and
 * its children can be found after it has exited.
 */
final class ProcessGroups {
  private static final boolean SETSID = Files.isExecutable(Path.of("/usr/bin/setsid"));

  private ProcessGroups() {}

  /** The command wrapped so that it runs in its own group. The process id stays the same. */
  static List<String> own(List<String> command) {
    List<String> all = new ArrayList<>();
    if (SETSID) {
      all.add("/usr/bin/setsid");
    }
    all.addAll(command);
    return all;
  }

  /** Sends SIGKILL to a process that was started with {@link #own}, and to all its children. */
  static void kill(long pid) {
    List<ProcessHandle> tree =
        ProcessHandle.of(pid).stream()
            .flatMap(p -> Stream.concat(p.descendants(), Stream.of(p)))
            .toList();
    if (SETSID) {
      killGroup(pid);
    }
    tree.forEach(ProcessHandle::destroyForcibly);
  }

  private static void killGroup(long pid) {
    try {
      // Usually the group is empty by now, and kill reports that as an error.
      new ProcessBuilder("kill", "-KILL", "--", "-" + pid)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .waitFor();
    } catch (IOException e) {
      throw new IllegalStateException("the program kill is missing on this machine", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
