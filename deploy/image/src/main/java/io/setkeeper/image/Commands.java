package io.setkeeper.image;

import io.setkeeper.system.Subprocess;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The execution of programs of this machine. */
public final class Commands {
  private Commands() {}

  /**
   * Runs a program to its end.
   *
   * @return its output, from both streams
   * @throws Unbuildable it can't be started, or its exit code is not 0
   */
  public static String run(List<String> command) {
    Map<String, String> environment = new HashMap<>(System.getenv());
    // This makes ldd print English.
    environment.put("LC_ALL", "C");
    // With these, a JVM would print a line of its own first.
    environment.keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS"));
    try {
      Subprocess.Result result = new Subprocess(command).environment(environment).run();
      String output = result.output().strip();
      if (result.exitCode() != 0) {
        throw new Unbuildable(
            "%s exited with code %d:%n%s"
                .formatted(String.join(" ", command), result.exitCode(), output));
      }
      return output;
    } catch (IOException e) {
      throw new Unbuildable("%s can't be run: %s".formatted(command.getFirst(), e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Unbuildable("interrupted", e);
    }
  }
}
