package io.setkeeper.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The wait for the end of processes that this one has not started. {@link ProcessHandle#onExit}
 * looks at those only every 300 ms or more. It also waits until their parent has read their exit
 * code, which the first process of a container may never do.
 */
public final class ProcessEnd {
  private static final Duration STEP = Duration.ofMillis(10);

  private ProcessEnd() {}

  /** Returns whether all have ended in time. An interrupt ends the wait, and stays set. */
  public static boolean await(List<ProcessHandle> processes, Duration timeout) {
    try {
      return Poll.of(STEP, timeout).until(() -> processes.stream().allMatch(ProcessEnd::hasEnded));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Whether a process runs no code and holds no file any more. */
  public static boolean hasEnded(ProcessHandle process) {
    return isZombie(process.pid()) || !process.isAlive();
  }

  /** The state is that of the first thread, which can end before the others. */
  private static boolean isZombie(long pid) {
    try {
      String status = Files.readString(Path.of("/proc/" + pid + "/status"), ISO_8859_1);
      return status.contains("\nState:\tZ") && status.contains("\nThreads:\t1\n");
    } catch (IOException goneOrNotLinux) {
      return false;
    }
  }
}
