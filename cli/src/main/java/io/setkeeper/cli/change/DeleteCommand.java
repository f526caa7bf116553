package io.setkeeper.cli.change;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.cli.option.TargetOptions;
import io.setkeeper.remote.cluster.Ref;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code setkeeper delete}. */
@Command(
    name = "delete",
    description = {
      "Deletes a pod. The StatefulSet creates it again, with its volume.",
      KubernetesPermissions.WHICH_CLUSTER
    })
public final class DeleteCommand implements Callable<Integer> {
  @Mixin private Streams streams = new Streams();
  @Mixin private TargetOptions runtime = new TargetOptions();

  @Parameters(paramLabel = "pod/NAME", description = "For example pod/mongo-0.")
  private String target = "";

  @Override
  public Integer call() throws InterruptedException {
    Ref pod = runtime.with(KubernetesPermissions.TO_DELETE, session -> session.deletePod(target));
    streams.println(pod + " deleted");
    return ExitCode.OK;
  }
}
