package io.setkeeper.cli.simulate;

import io.setkeeper.cli.option.FormatOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.remote.CommandException;
import io.setkeeper.simulator.run.Campaign;
import io.setkeeper.system.ShutdownSignal;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code setkeeper simulate}. No field or method signature names a type of the simulator, so that
 * its classes are loaded only when it runs.
 */
@Command(
    name = "simulate",
    description = {
      "Runs the sidecar's control loop in simulated clusters with faults, one cluster for each"
          + " seed.",
      "Checks all invariants after every event. Needs neither a cluster nor a mongod."
    },
    exitCodeList = {
      "0:every invariant held, and every expected situation was reached",
      "1:a seed violated an invariant, and the command to repeat it is printed; or no seed reached"
          + " an expected situation",
      "2:wrong arguments",
      "130:stopped by Ctrl-C, or 143 by SIGTERM; the results so far are printed"
    })
public final class SimulateCommand implements Callable<Integer> {
  /** How long the seeds in progress may take after a signal. */
  private static final long LAST_SEEDS_SECONDS = 60;

  @Mixin private Streams streams = new Streams();

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "The number of seeds. The default is 1,000, or 1 with --trace or --report.")
  private Optional<Long> seeds = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "The first seed. The default is a new random one.")
  private Optional<Long> first = Optional.empty();

  @Option(
      names = "--minutes",
      paramLabel = "M",
      description = "Runs for this many minutes, instead of a number of seeds.")
  private Optional<Integer> minutes = Optional.empty();

  @Option(
      names = "--trace",
      description = "Prints every event of one seed: the one that failed, or else the first.")
  private boolean trace;

  @Option(
      names = "--report",
      paramLabel = "FILE.html",
      description = "Draws that seed as an HTML page.")
  private Optional<Path> report = Optional.empty();

  @Option(
      names = "--mutants",
      description = "Disables one safety rule at a time, and checks that a seed detects it.")
  private boolean mutants;

  @Option(names = "--standby", description = "Runs seeds with an active site and a standby.")
  private boolean standby;

  @Option(
      names = "--spread",
      description = "Runs seeds in which members share nodes and zones, and are spread again.")
  private boolean spread;

  @Mixin private FormatOption format = new FormatOption();

  /**
   * After a signal, the process waits until the results so far are printed, and then exits with the
   * signal's code.
   */
  @Override
  public Integer call() throws InterruptedException {
    AtomicBoolean isStopped = new AtomicBoolean();
    CompletableFuture<Boolean> printed = new CompletableFuture<>();
    Runnable stop =
        () -> {
          isStopped.set(true);
          printed.completeOnTimeout(false, LAST_SEEDS_SECONDS, TimeUnit.SECONDS).join();
        };
    try (ShutdownSignal.Action _ = ShutdownSignal.then("stop", stop)) {
      return simulate(isStopped::get);
    } finally {
      printed.complete(true);
    }
  }

  private int simulate(BooleanSupplier isStopped) throws InterruptedException {
    if (mutants) {
      refuseWithMutants();
      return Mutants.run(format.isJson(), streams.out(), isStopped);
    }
    SimulationRequest order =
        SimulationRequest.of(seeds, firstSeed(), minutes, trace, report, format.isJson());
    return SimulationRun.run(order, streams.out(), isStopped);
  }

  private Optional<Long> firstSeed() {
    if (standby && spread) {
      throw new CommandException(
          "--standby and --spread run different seeds", "Omit one of the two options");
    }
    if (spread) {
      return Optional.of(Campaign.firstSharedNodesSeed(first));
    }
    return standby ? Optional.of(Campaign.firstStandbySeed(first)) : first;
  }

  private void refuseWithMutants() {
    if (seeds.isPresent() || minutes.isPresent() || trace || report.isPresent()) {
      throw new CommandException(
          "--mutants chooses its own seeds, and shows no single one",
          "Omit --seeds, --minutes, --trace and --report");
    }
  }
}
