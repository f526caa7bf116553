package io.setkeeper.cli.change;

import io.setkeeper.cli.operation.RunOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.RescueOption;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.operations.storage.spread.SpreadProcedure;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code setkeeper spread}. */
@Command(
    name = "spread",
    description = {
      "Takes the majority of the votes away from a node or zone, if another one has room. It moves a"
          + " vote, or else a pod with its volume, or else gives a member a new volume and deletes the"
          + " old one. If it is interrupted, run the same command to resume.",
      KubernetesPermissions.WHICH_CLUSTER
    })
public final class SpreadCommand implements Callable<Integer> {
  @Mixin private SetOption set = new SetOption();
  @Mixin private RescueOption rescue = new RescueOption();
  @Mixin private RunOptions steps = new RunOptions();

  @Override
  public Integer call() throws InterruptedException {
    return set.with(
        KubernetesPermissions.TO_SPREAD,
        opened -> steps.runOrAbort(opened, it -> SpreadProcedure.of(it, false, rescue.options())));
  }
}
