package io.setkeeper.cli.security;

import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.operations.security.auth.AuthRequest;
import io.setkeeper.remote.CommandException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper auth on}. */
@Command(
    name = "on",
    description = {
      "Enables authentication for members and sidecars. It is optional for clients until you add"
          + " --require.",
      KubernetesPermissions.WHICH_CLUSTER
    })
final class AuthOnCommand implements Callable<Integer> {
  @Mixin private AuthOptions options = new AuthOptions();

  @Option(
      names = "--secret",
      paramLabel = "NAME",
      description =
          "A Secret with the sidecars' username and password, and the members' key. By default the"
              + " command creates STATEFULSET-auth.")
  private Optional<String> secret = Optional.empty();

  @Option(
      names = "--require",
      description = "Requires clients to authenticate, and enforces their roles.")
  private boolean require;

  @Option(
      names = "--ignore-clients",
      description = "With --require: continues even if unauthenticated clients are connected.")
  private boolean shutOut;

  @Override
  public Integer call() throws InterruptedException {
    if (shutOut && !require) {
      throw new CommandException(
          "--ignore-clients needs --require", "Add --require, or omit --ignore-clients");
    }
    if (secret.filter(name -> !name.matches("[a-z0-9]([a-z0-9.-]*[a-z0-9])?")).isPresent()) {
      throw new CommandException(
          "--secret: '%s' is not the name of a Secret".formatted(secret.get()),
          "Give only its name, such as mongo-auth");
    }
    return options.run(
        require ? AuthRequest.Change.REQUIRE : AuthRequest.Change.ON, secret, shutOut);
  }
}
