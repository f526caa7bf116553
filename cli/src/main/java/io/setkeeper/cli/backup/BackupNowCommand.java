package io.setkeeper.cli.backup;

import io.setkeeper.cli.operation.OperationRunner;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.operations.backup.BackupProcedure;
import io.setkeeper.remote.cluster.MongoDeployment;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper backup now}. */
@Command(
    name = "now",
    description = {
      "Requests a base backup, and waits until it is saved and its restore test has finished.",
      "In a sharded cluster, all sets are backed up at the same time.",
      KubernetesPermissions.WHICH_CLUSTER
    })
public final class BackupNowCommand implements Callable<Integer> {
  public static final Duration TIMEOUT = Duration.ofMinutes(10);

  @Mixin private Streams streams = new Streams();
  @Mixin private SetOption set = new SetOption();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description =
          "How long to wait if the backup process reports no progress. The default is 10m.")
  private Duration timeout = TIMEOUT;

  @Override
  public Integer call() throws InterruptedException {
    return set.withAny(KubernetesPermissions.TO_REQUEST_A_BACKUP, it -> run(it, timeout, streams));
  }

  /** Takes a base backup, and waits for it. */
  public static int run(MongoDeployment deployment, Duration timeout, Streams streams)
      throws InterruptedException {
    Wording wording = new Wording(deployment.runtime(), deployment.statefulSets().getFirst());
    try (Operation backup =
        new Operation(() -> new BackupProcedure(deployment, timeout, InstantSource.system()))) {
      new OperationRunner(wording, Duration.ofSeconds(1), timeout, streams::println).run(backup);
    }
    return ExitCode.OK;
  }
}
