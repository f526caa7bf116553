package io.setkeeper.cli.change;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.maintenance.MaintenanceLoop;
import io.setkeeper.operations.maintain.MaintenanceRun;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper maintain}. */
@Command(
    name = "maintain",
    description = {
      "Does the maintenance that is due, once, as the CronJob does: renews the certificate, expands"
          + " volumes, rebuilds a stale or damaged member, and spreads the voters. The annotations"
          + " maintain.setkeeper.io/* of the StatefulSet say what is allowed.",
      KubernetesPermissions.WHICH_CLUSTER
    })
public final class MaintainCommand implements Callable<Integer> {
  @Mixin private Streams streams = new Streams();
  @Mixin private SetOption set = new SetOption();

  @Option(names = "--dry-run", description = "Prints what is due and why, and changes nothing.")
  private boolean dryRun;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "When to leave unfinished work to the next run. The default is 10m.")
  private Duration timeout = MaintenanceLoop.DEFAULT_TIMEOUT;

  @Override
  public Integer call() throws InterruptedException {
    return set.withAny(
        MaintenanceRun.PERMISSIONS,
        deployment -> {
          new MaintenanceLoop(timeout, dryRun, streams::println).run(deployment);
          return ExitCode.OK;
        });
  }
}
