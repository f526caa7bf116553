package io.setkeeper.cli.backup;

import io.setkeeper.cli.operation.StepOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.operations.backup.RepositoryChange;
import io.setkeeper.operations.backup.RepositoryProcedure;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper backup}. */
@Command(
    name = "backup",
    description = "Takes, lists, searches, pulls, copies and moves backups.",
    subcommands = {
      BackupNowCommand.class,
      BackupListCommand.class,
      BackupLogCommand.class,
      BackupPullCommand.class,
      PullCronJobCommand.class,
      BackupCommand.Copy.class,
      BackupCommand.Move.class
    })
public final class BackupCommand {
  private static final String SECRET =
      "The Secret with the repository's RESTIC_REPOSITORY, RESTIC_PASSWORD and storage credentials.";

  @Command(
      name = "copy",
      description = {
        "Adds a second repository that follows the first, and waits until it has caught up.",
        KubernetesPermissions.WHICH_CLUSTER
      })
  static final class Copy implements Callable<Integer> {
    @Mixin private StepOptions steps = new StepOptions();

    @Option(names = "--to", required = true, paramLabel = "SECRET", description = SECRET)
    private String to = "";

    @Override
    public Integer call() throws InterruptedException {
      return steps.run(
          new RepositoryProcedure.Request(
              RepositoryChange.ChangeType.COPY, Optional.of(to), false));
    }
  }

  @Command(
      name = "move",
      description = {
        "Copies the backups to another repository, and then backs up to that one.",
        KubernetesPermissions.WHICH_CLUSTER
      })
  static final class Move implements Callable<Integer> {
    @Mixin private StepOptions steps = new StepOptions();

    @Option(names = "--to", required = true, paramLabel = "SECRET", description = SECRET)
    private String to = "";

    @Option(
        names = "--force",
        description =
            "Switches before all backups are copied, because the first repository is lost or damaged.")
    private boolean force;

    @Override
    public Integer call() throws InterruptedException {
      return steps.run(
          new RepositoryProcedure.Request(
              RepositoryChange.ChangeType.MOVE, Optional.of(to), force));
    }
  }
}
