package io.setkeeper.cli.sandbox;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.server.Dist;
import io.setkeeper.server.SandboxDirectory;
import io.setkeeper.server.SandboxServer;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.server.mongod.MongodProgram;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code setkeeper serve}: the sandbox's server. {@code up} starts it as a process of its own,
 * which runs until it receives SIGTERM.
 */
@Command(name = "serve", hidden = true, description = "Runs the sandbox's server. Called by up.")
public final class ServeCommand implements Callable<Integer> {
  @Option(names = "--state", required = true)
  private Path state = Path.of("");

  @Option(names = "--mongod", required = true)
  private String mongod = "";

  @Option(names = "--train")
  private Optional<Path> training = Optional.empty();

  @Option(names = "--owner", description = "The server stops when this process exits.")
  private Optional<Long> owner = Optional.empty();

  @Option(names = "--temporary", description = "Whether it then deletes its directory.")
  private boolean temporary;

  @Option(names = "--glusterfs", description = "Whether it gets its own GlusterFS.")
  private boolean gluster;

  @Override
  public Integer call() throws InterruptedException {
    SandboxServer.openLog();
    Dist dist = training.map(Dist.ofProcess()::trainingTo).orElseGet(Dist::ofProcess);
    StateDirectory directory = new StateDirectory(state);
    Optional<ProcessHandle> starter = owner.flatMap(ProcessHandle::of);
    if (owner.isPresent() && starter.isEmpty()) {
      return ExitCode.WRONG; // it was killed a moment ago
    }
    SandboxServer.run(directory, dist, MongodProgram.parse(mongod), gluster, starter);
    if (temporary && starter.filter(ProcessHandle::isAlive).isEmpty()) {
      SandboxDirectory.delete(directory);
    }
    return ExitCode.OK;
  }
}
