package io.setkeeper.cli;

import java.time.Duration;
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
      ClusterRights.WHICH_CLUSTER
    },
    mixinStandardHelpOptions = true)
final class BackupNowVerb implements Callable<Integer> {
  @Mixin private Streams streams = new Streams();
  @Mixin private SetOption set = new SetOption();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = Timeout.class,
      description =
          "How long to wait if the backup process reports no progress. The default is 10m.")
  private Duration timeout = CopyRun.TIMEOUT;

  @Override
  public Integer call() throws InterruptedException {
    return set.withEither(
        ClusterRights.TO_ORDER_A_COPY,
        opened -> {
          new CopyRun(opened, timeout, streams::println).run();
          return ExitCode.OK;
        },
        opened -> {
          new ClusterCopyRun(opened, timeout, streams::println).run();
          return ExitCode.OK;
        });
  }
}
