package io.setkeeper.cli.option;

import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.server.ServerProcess;
import io.setkeeper.server.StateDirectory;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The option {@code --state}: the sandbox's directory. */
public final class StateOption {
  @Mixin private Streams streams = new Streams();

  @Option(
      names = "--state",
      paramLabel = "DIR",
      description =
          "The sandbox's directory. The default is $SETKEEPER_STATE, or else"
              + " $XDG_STATE_HOME/setkeeper, or else ~/.local/state/setkeeper.")
  private Optional<Path> state = Optional.empty();

  /** Whether a directory was given on the command line. */
  public boolean isGiven() {
    return state.isPresent();
  }

  /** The sandbox's directory. It need not exist. */
  public StateDirectory directory() {
    return StateDirectory.of(state, streams.environment());
  }

  /**
   * Opens a client of the running sandbox.
   *
   * @throws StoppedSandbox if none runs
   */
  public Kube connect() {
    StateDirectory directory = directory();
    if (ServerProcess.find(directory).isEmpty()) {
      throw new StoppedSandbox(
          directory,
          isGiven()
              ? Optional.empty()
              : StoppedSandbox.contextInsteadOf(directory, streams.environment()));
    }
    return Kube.open(directory.kubeconfig());
  }
}
