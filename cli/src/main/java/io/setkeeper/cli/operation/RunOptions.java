package io.setkeeper.cli.operation;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.engine.ManifestSync;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.system.ShutdownSignal;
import java.time.Duration;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say how an operation is run. */
public final class RunOptions {
  @Mixin private Streams streams = new Streams();

  @Option(names = "--dry-run", description = "Prints the steps, and changes nothing.")
  private boolean dryRun;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "How long to wait for a set that makes no progress. The default is 10m.")
  private Duration timeout = Duration.ofMinutes(10);

  boolean isDryRun() {
    return dryRun;
  }

  /**
   * Runs an operation on a deployment, or prints its plan.
   *
   * @return the exit code
   */
  public int run(
      MongoDeployment opened, Function<OperationTarget, Operation> of, ManifestSync manifests)
      throws InterruptedException {
    return run(opened, of, (_, _) -> {}, manifests);
  }

  /** What precedes an operation that has steps left, and is not refused. */
  public interface Prelude {
    void run(MongoDeployment opened, boolean isDryRun) throws InterruptedException;
  }

  /** Does the same after a prelude. */
  public int run(
      MongoDeployment opened,
      Function<OperationTarget, Operation> of,
      Prelude prelude,
      ManifestSync manifests)
      throws InterruptedException {
    return run(
        Wording.about(opened),
        of.apply(SetOption.target(opened)),
        () -> prelude.run(opened, dryRun),
        manifests);
  }

  /** Runs an operation, or prints its plan, and closes it. */
  public int run(
      Wording wording, Operation operation, OperationRunner.Prelude prelude, ManifestSync manifests)
      throws InterruptedException {
    OperationRunner runner = runner(wording.keeping(manifests));
    try (operation) {
      if (dryRun) {
        runner.printPlan(operation, prelude);
      } else {
        runner.run(operation, prelude, manifests);
      }
    }
    return ExitCode.OK;
  }

  /** Runs an operation on a site. Its requests are withdrawn after a failure or a signal. */
  public int runOnSite(SetOption set, Function<OperationTarget, Operation> of)
      throws InterruptedException {
    return set.withAny(KubernetesPermissions.TO_CHANGE_SITES, it -> runOrAbort(it, of));
  }

  /** Runs an operation, or prints its plan. A failure or a signal aborts it. */
  public int runOrAbort(MongoDeployment opened, Function<OperationTarget, Operation> of)
      throws InterruptedException {
    if (dryRun) {
      return run(opened, of, ManifestSync.NONE);
    }
    OperationRunner runner = runner(Wording.about(opened));
    try (Operation operation = of.apply(SetOption.target(opened));
        ShutdownSignal.Action _ = ShutdownSignal.then("abort", () -> runner.abort(operation))) {
      try {
        runner.run(operation);
      } finally {
        runner.abort(operation);
      }
    }
    return ExitCode.OK;
  }

  private OperationRunner runner(Wording wording) {
    return new OperationRunner(wording, Duration.ofSeconds(1), timeout, streams::println);
  }
}
