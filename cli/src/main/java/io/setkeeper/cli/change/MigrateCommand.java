package io.setkeeper.cli.change;

import io.setkeeper.cli.operation.StepOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.core.plan.migration.Migration.Goal;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.operations.migrate.MigrateProcedure;
import io.setkeeper.operations.migrate.MigrateRequest;
import io.setkeeper.remote.CommandException;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper migrate}. */
@Command(
    name = "migrate",
    description = {
      "Moves the votes and the primary from a running MongoDB to the members that have joined it"
          + " (create --join), without downtime. The source members stay until --finish. If it is"
          + " interrupted, run the same command to resume.",
      KubernetesPermissions.WHICH_CLUSTER
    })
public final class MigrateCommand implements Callable<Integer> {
  @Option(
      names = "--back",
      description = "Returns the votes and the primary to the source members.")
  private boolean back;

  @Option(
      names = "--finish",
      description =
          "Removes the source members, and prints how to remove their installation. This can't be undone.")
  private boolean finish;

  @Option(
      names = "--abort",
      description = "Returns to the source members, and removes the new ones.")
  private boolean abort;

  @Option(
      names = "--ignore-clients",
      description = "Continues even if clients are not connected to the new members.")
  private boolean ignoresClients;

  @Option(
      names = "--skip-restore-test",
      description = "Does not wait until a backup has passed a restore test.")
  private boolean skipsRestoreTest;

  @Mixin private StepOptions steps = new StepOptions();

  @Override
  public Integer call() throws InterruptedException {
    if (Stream.of(back, finish, abort).filter(given -> given).count() > 1) {
      throw new CommandException(
          "--back, --finish and --abort can't be combined", "Use only one of them");
    }
    Goal goal = back ? Goal.BACK : finish ? Goal.FINISH : abort ? Goal.ABORT : Goal.NEW_MEMBERS;
    MigrateRequest request = new MigrateRequest(goal, ignoresClients, skipsRestoreTest);
    return steps.run(
        Aspect.JOIN, KubernetesPermissions.TO_MIGRATE, it -> MigrateProcedure.of(it, request));
  }
}
