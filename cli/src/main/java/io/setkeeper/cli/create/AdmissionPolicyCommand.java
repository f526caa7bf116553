package io.setkeeper.cli.create;

import io.setkeeper.cli.option.Streams;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code setkeeper admission-policy}. */
@Command(
    name = "admission-policy",
    description = {
      "Prints the admission policy that limits the sidecars' tokens to the writes that a sidecar"
          + " makes.",
      "An administrator applies it once for each Kubernetes cluster, 1.30 or later. It covers all"
          + " namespaces: setkeeper admission-policy | kubectl apply -f -"
    })
public final class AdmissionPolicyCommand implements Runnable {
  @Mixin private Streams streams = new Streams();

  @Override
  public void run() {
    streams.print(DeployFiles.text("admission-policy.yaml"));
  }
}
