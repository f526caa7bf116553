package io.setkeeper.cli.option;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.server.ServerProcess;
import io.setkeeper.server.StateDirectory;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Thrown when a command needs a running sandbox and there is none. A command that can do with the
 * files in the state directory, or that only reads, catches it.
 */
public final class StoppedSandbox extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient StateDirectory directory;
  private final transient Optional<KubeContext> current;

  StoppedSandbox(StateDirectory directory, Optional<KubeContext> current) {
    this.directory = directory;
    this.current = current;
  }

  /** The sandbox's directory. It need not exist. */
  public StateDirectory directory() {
    return directory;
  }

  /**
   * The kubeconfig's current context, if the user may have meant its cluster. Only a command that
   * reads may use it: one that is meant for a sandbox must not change a Kubernetes cluster because
   * the sandbox has stopped.
   */
  public Optional<KubeContext> current() {
    return current;
  }

  /** The message for the user of any other command. */
  public CommandException refusal() {
    CommandException plain = ServerProcess.notRunning(directory);
    return current
        .map(context -> refuseChange(directory, context))
        .orElseGet(() ->
            new CommandException(
                plain.what(), plain.remedy() + "; or a cluster: --context CONTEXT"));
  }

  /**
   * The context to use in place of the default sandbox. Empty if a variable names the sandbox, if
   * there is no current context, or if that is the stopped sandbox's own.
   */
  static Optional<KubeContext> contextInsteadOf(StateDirectory stopped, Environment environment) {
    if (environment.get(StateDirectory.VARIABLE).isPresent()) {
      return Optional.empty();
    }
    Optional<String> own =
        read(Optional.of(stopped.kubeconfig()), environment).map(KubeContext::server);
    return read(Optional.empty(), environment)
        .filter(context -> !own.equals(Optional.of(context.server())));
  }

  private static Optional<KubeContext> read(Optional<Path> file, Environment environment) {
    try {
      return Optional.of(KubeContext.read(file, Optional.empty(), environment));
    } catch (CommandException none) {
      return Optional.empty();
    }
  }

  /** The line that tells the user where a command reads. */
  public static String notice(KubeContext context) {
    return "No sandbox is running. Using the current context %s (%s)."
        .formatted(context.name(), context.server());
  }

  /** The refusal of a command that changes something. */
  private static CommandException refuseChange(StateDirectory stopped, KubeContext context) {
    return new CommandException(
        ("No sandbox is running in %s, and this command changes a Kubernetes cluster only if you"
                + " select it explicitly")
            .formatted(stopped.path()),
        "For the current context, add%s; or start a sandbox: setkeeper up"
            .formatted(context.options()));
  }
}
