package io.setkeeper.glusterfs.gluster;

import io.setkeeper.system.Subprocess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The runs of the programs of GlusterFS. */
final class Program {
  /** The gluster command gives up after two minutes by itself. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private Program() {}

  /** The text that says what went wrong. */
  static String reason(Subprocess.Result result) {
    String text = result.errors().isBlank() ? result.output() : result.errors();
    return text.isBlank()
        ? "exit code " + result.exitCode()
        : text.strip().replaceAll("\\s*\n\\s*", " ");
  }

  /**
   * Runs a program to its end.
   *
   * @throws GlusterFailure if it is not installed, or does not end
   */
  static Subprocess.Result run(List<String> command) throws GlusterFailure, InterruptedException {
    try {
      return new Subprocess(command).separateErrors().timeout(LIMIT).run();
    } catch (Subprocess.TimedOut e) {
      throw new GlusterFailure(
          "%s did not finish within %d minutes".formatted(command, LIMIT.toMinutes()), e);
    } catch (IOException e) {
      throw new GlusterFailure(
          "%s can't be run: install GlusterFS on this machine (Debian: glusterfs-server)"
              .formatted(command.getFirst()),
          e);
    }
  }
}
