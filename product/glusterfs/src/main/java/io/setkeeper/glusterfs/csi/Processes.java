package io.setkeeper.glusterfs.csi;

import io.setkeeper.system.Subprocess;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Runs programs as processes, with a time limit and a fixed environment.
 *
 * @param limit a program that takes longer is killed, with the processes that it has started
 */
record Processes(Duration limit) implements CommandRunner {
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  @Override
  public Result run(List<String> command) throws IOException {
    try {
      Subprocess.Result result =
          new Subprocess(command)
              .environment(Map.of("PATH", PATH))
              .timeout(limit)
              .mayLeaveDaemon()
              .run();
      return new Result(result.exitCode(), result.output().strip());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while %s ran".formatted(command.getFirst()));
    }
  }
}
