package io.setkeeper.cli.change;

import io.setkeeper.cli.operation.ConfirmOption;
import io.setkeeper.cli.operation.RunOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.RescueOption;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.engine.ManifestSync;
import io.setkeeper.operations.standby.StandbyProcedure;
import io.setkeeper.operations.standby.rejoin.RejoinProcedure;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper standby}, and {@code setkeeper promote}. */
@Command(
    name = "standby",
    description = "Manages a standby in a second Kubernetes cluster (create --standby-of).",
    subcommands = {
      StandbyCommand.Switch.class,
      StandbyCommand.Remove.class,
      StandbyCommand.Rejoin.class
    })
public final class StandbyCommand {
  private StandbyCommand() {}

  @Command(
      name = "switch",
      description = {
        "Makes this standby the active site, and the other site its standby, without losing a write. If it is interrupted, run it again to resume, or on the other site to reverse it.",
        KubernetesPermissions.WHICH_CLUSTER
      })
  static final class Switch implements Callable<Integer> {
    @Option(names = "--ignore-clients", description = "Continues even if clients would fail.")
    private boolean ignoresClients;

    @Mixin private SetOption set = new SetOption();
    @Mixin private RunOptions steps = new RunOptions();

    @Override
    public Integer call() throws InterruptedException {
      return steps.runOnSite(set, it -> StandbyProcedure.switchOver(it, ignoresClients));
    }
  }

  @Command(
      name = "remove",
      description = {
        "Removes the standby from the replica set, and prints how to delete it. Run it on either site.",
        KubernetesPermissions.WHICH_CLUSTER
      })
  static final class Remove implements Callable<Integer> {
    @Mixin private ConfirmOption confirm = new ConfirmOption();
    @Mixin private SetOption set = new SetOption();
    @Mixin private RunOptions steps = new RunOptions();

    @Override
    public Integer call() throws InterruptedException {
      return steps.runOnSite(set, it -> StandbyProcedure.remove(it, confirm.about(it)));
    }
  }

  @Command(
      name = "rejoin",
      description = {
        "Makes the former active site the standby after a promotion. It saves the writes that only this site has, asks, and replaces its volumes. If it is interrupted, run the same command to resume.",
        KubernetesPermissions.WHICH_CLUSTER
      })
  static final class Rejoin implements Callable<Integer> {
    @Mixin private RescueOption rescue = new RescueOption();
    @Mixin private ConfirmOption confirm = new ConfirmOption();
    @Mixin private SetOption set = new SetOption();
    @Mixin private RunOptions steps = new RunOptions();

    @Override
    public Integer call() throws InterruptedException {
      return set.with(
          KubernetesPermissions.TO_REPLACE,
          site ->
              steps.run(
                  site,
                  it -> RejoinProcedure.of(it, rescue.options(), confirm.about(it)),
                  ManifestSync.NONE));
    }
  }

  /** {@code setkeeper promote}. */
  @Command(
      name = "promote",
      description = {
        "Makes this standby the active site after the other site was lost. It refuses while that site answers, prints up to which time the standby has all writes, and asks. If it is interrupted, run the same command to resume.",
        KubernetesPermissions.WHICH_CLUSTER
      })
  public static final class Promote implements Callable<Integer> {
    @Mixin private ConfirmOption confirm = new ConfirmOption();
    @Mixin private SetOption set = new SetOption();
    @Mixin private RunOptions steps = new RunOptions();

    @Override
    public Integer call() throws InterruptedException {
      return steps.runOnSite(set, it -> StandbyProcedure.promote(it, confirm.about(it)));
    }
  }
}
