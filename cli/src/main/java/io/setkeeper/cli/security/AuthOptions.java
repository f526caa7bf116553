package io.setkeeper.cli.security;

import io.setkeeper.cli.operation.StepOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.operations.security.auth.AuthOperation;
import io.setkeeper.operations.security.auth.AuthRequest;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code auth on} and {@code auth off} share. */
final class AuthOptions {
  @Mixin private StepOptions steps = new StepOptions();

  @Option(
      names = "--accept-double-writes",
      description =
          "Continues even if a write that is in progress during a step-down could be applied"
              + " twice, which is possible before MongoDB 8.0.")
  private boolean acceptsDoubles;

  /** Runs the operation, and returns the exit code. */
  int run(AuthRequest.Change change, Optional<String> secret, boolean shutOut)
      throws InterruptedException {
    AuthRequest request = new AuthRequest(change, secret, shutOut, acceptsDoubles);
    return steps.runOnDeployment(
        Aspect.AUTHENTICATION,
        KubernetesPermissions.TO_CHANGE_AUTH,
        it -> AuthOperation.of(it, request));
  }
}
