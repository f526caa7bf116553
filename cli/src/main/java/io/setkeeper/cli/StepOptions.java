package io.setkeeper.cli;

import io.setkeeper.cli.operation.OperationRunner;
import io.setkeeper.cli.operation.Wording;
import io.setkeeper.operations.Operation;
import io.setkeeper.operations.OperationTarget;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a verb that changes a running set in steps, with those that choose the set. */
final class StepOptions {
  @Mixin private Streams streams = new Streams();
  @Mixin private SetOption set = new SetOption();

  @Option(names = "--dry-run", description = "Prints the steps, and changes nothing.")
  private boolean dryRun;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = Timeout.class,
      description = "How long to wait for a set that makes no progress. The default is 10m.")
  private Duration timeout = Duration.ofMinutes(10);

  /**
   * Runs an operation on the chosen set, or prints its plan.
   *
   * @param rights the permissions that it needs, for the message if one is missing
   * @return the exit code
   */
  int run(String rights, Function<OperationTarget, Operation> of) throws InterruptedException {
    return set.with(rights, opened -> run(opened, of));
  }

  /** Does the same after a change that comes before the choice of the set. A dry run omits it. */
  int run(
      String rights,
      BiConsumer<PlaceOption.Opened, Optional<String>> first,
      Function<OperationTarget, Operation> of)
      throws InterruptedException {
    return dryRun ? run(rights, of) : set.with(rights, first, opened -> run(opened, of));
  }

  private int run(SetOption.Opened opened, Function<OperationTarget, Operation> of)
      throws InterruptedException {
    OperationRunner runner =
        new OperationRunner(
            new Wording(opened.place(), opened.set()),
            Duration.ofSeconds(1),
            timeout,
            streams::println);
    try (Operation operation = of.apply(opened.target())) {
      if (dryRun) {
        runner.printPlan(operation);
      } else {
        runner.run(operation);
      }
    }
    return ExitCode.OK;
  }
}
