package io.setkeeper.sandbox.node;

import io.setkeeper.system.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The programs that are installed on the machine. */
final class Programs {
  private Programs() {}

  /** The directories that have them. */
  static String path() {
    return System.getenv().getOrDefault("PATH", "/usr/bin:/bin");
  }

  /**
   * Checks that a program can be started.
   *
   * @throws IOException the program is missing or not executable
   */
  static void check(String program) throws IOException {
    if (program.contains("/")) {
      if (!SearchPath.isProgram(Path.of(program))) {
        String why = Files.exists(Path.of(program)) ? "is not executable" : "does not exist";
        throw new IOException("the program " + program + " " + why);
      }
    } else if (SearchPath.find(path(), program).isEmpty()) {
      throw new IOException("the program " + program + " is not on the PATH");
    }
  }
}
