package io.setkeeper.cli.security;

import io.setkeeper.cli.operation.StepOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.operations.security.tls.TlsOperation;
import io.setkeeper.operations.security.tls.TlsRequest;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper tls off}. */
@Command(
    name = "off",
    description = {
      "Disables TLS, from any stage of \"tls on\".",
      KubernetesPermissions.WHICH_CLUSTER
    })
final class TlsOffCommand implements Callable<Integer> {

  @Mixin private StepOptions steps = new StepOptions();

  @Option(
      names = "--for-clients",
      description =
          "Reverts only --require: clients may connect without TLS, and members keep using it.")
  private boolean forClients;

  @Override
  public Integer call() throws InterruptedException {
    TlsRequest request = new TlsRequest.Off(forClients);
    return steps.runOnDeployment(
        Aspect.TLS, KubernetesPermissions.TO_SWITCH_TLS, it -> TlsOperation.of(it, request));
  }
}
