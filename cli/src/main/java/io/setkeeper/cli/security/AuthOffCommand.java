package io.setkeeper.cli.security;

import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.operations.security.auth.AuthRequest;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper auth off}. */
@Command(
    name = "off",
    description = {
      "Disables authentication, from any stage of \"auth on\". The users and the Secret are"
          + " kept.",
      KubernetesPermissions.WHICH_CLUSTER
    })
final class AuthOffCommand implements Callable<Integer> {
  @Mixin private AuthOptions options = new AuthOptions();

  @Option(
      names = "--for-clients",
      description =
          "Reverts only --require: authentication becomes optional for clients, and members keep"
              + " their key.")
  private boolean forClients;

  @Override
  public Integer call() throws InterruptedException {
    return options.run(
        forClients ? AuthRequest.Change.OFF_FOR_CLIENTS : AuthRequest.Change.OFF,
        Optional.empty(),
        false);
  }
}
