package io.setkeeper.maintenance;

import io.setkeeper.operations.maintain.MaintenanceRun;
import io.setkeeper.operations.maintain.MaintenanceRun.Failure;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.MongoDeployment;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The front end of a {@link MaintenanceRun}, for the CLI and the CronJob.
 *
 * @param timeout after this time, what is in progress is left to the next run
 */
public record MaintenanceLoop(Duration timeout, boolean isDryRun, Consumer<String> out) {
  public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

  /**
   * Does what is due.
   *
   * @throws CommandException at the end, if something has failed
   */
  public void run(MongoDeployment deployment) throws InterruptedException {
    Instant deadline = Instant.now().plus(timeout);
    try (MaintenanceRun run =
        new MaintenanceRun(
            deployment,
            () -> Access.of(Environment.ofProcess()),
            InstantSource.system(),
            isDryRun,
            out)) {
      Optional<Duration> delay = run.pass();
      while (delay.isPresent() && Instant.now().isBefore(deadline)) {
        Thread.sleep(delay.get());
        delay = run.pass();
      }
      List<Failure> failures = run.finish();
      if (delay.isPresent()) {
        out.accept("The next run continues what is still in progress");
      }
      if (!failures.isEmpty()) {
        String what =
            "The maintenance of %s %s"
                .formatted(deployment.ref(), isDryRun ? "would fail" : "failed");
        String causes =
            failures.stream().map(Failure::message).distinct().collect(Collectors.joining("\n  "));
        throw failures.stream().anyMatch(Failure::isMistake)
            ? new CommandException(what, causes)
            : CommandException.notHealthy(what, causes);
      }
    }
  }
}
