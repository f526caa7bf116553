package io.setkeeper.cli;

import io.setkeeper.server.ServerProcess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code setkeeper kubeconfig}. */
@Command(
    name = "kubeconfig",
    description =
        "Prints the path of the sandbox's kubeconfig: export KUBECONFIG=$(setkeeper kubeconfig).",
    mixinStandardHelpOptions = true)
final class KubeconfigVerb implements Runnable {
  @Mixin private Streams streams = new Streams();
  @Mixin private StateOption state = new StateOption();

  @Override
  public void run() {
    streams.println(ServerProcess.require(state.folder()).state().kubeconfig());
  }
}
