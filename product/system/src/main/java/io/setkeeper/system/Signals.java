package io.setkeeper.system;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Sends signals to processes. Java itself can send only SIGTERM and SIGKILL. */
public final class Signals {
  private Signals() {}

  /**
   * Sends a signal, also from an interrupted thread. A process that has ended needs none.
   *
   * @param pid a process, or the negative id of a process group
   */
  public static void send(String name, long pid) {
    try {
      new ProcessBuilder("kill", "-" + name, "--", Long.toString(pid))
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .waitFor();
    } catch (IOException e) {
      throw new UncheckedIOException("the kill binary is missing on this machine", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
