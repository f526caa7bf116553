package io.setkeeper.glusterfs.csi;

import java.io.IOException;
import java.util.List;

/** Runs programs. */
@FunctionalInterface
interface CommandRunner {
  /**
   * Runs a program to its end.
   *
   * @param command the program and its arguments; no shell reads them
   * @throws IOException if the program can't be started, or does not end in time
   */
  Result run(List<String> command) throws IOException;

  /**
   * The result of a program.
   *
   * @param output what it printed, from both streams
   */
  record Result(int exitCode, String output) {
    /** The exit code of a shell for a program that does not exist. */
    static final int NOT_FOUND = 127;

    boolean succeeded() {
      return exitCode == 0;
    }
  }
}
