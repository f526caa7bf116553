package io.setkeeper.server;

import io.setkeeper.system.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The resident memory of a process. */
public final class Memory {
  private static final long KIB_PER_MIB = 1024;

  private Memory() {}

  /**
   * The memory in MiB, from Linux's {@code /proc} or else from {@code ps}; -1 if neither reports
   * it.
   */
  public static long rssMiB(long pid) {
    Path status = Path.of("/proc", Long.toString(pid), "status");
    try {
      String kib =
          Files.exists(status)
              ? Files.readString(status)
                  .lines()
                  .filter(line -> line.startsWith("VmRSS:"))
                  .findFirst()
                  .orElse("")
              : new Subprocess(List.of("ps", "-o", "rss=", "-p", Long.toString(pid)))
                  .separateErrors()
                  .run()
                  .output();
      String digits = kib.replaceAll("[^0-9]", "");
      return digits.isEmpty() ? -1 : Long.parseLong(digits) / KIB_PER_MIB;
    } catch (IOException gone) {
      return -1;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return -1;
    }
  }
}
