package io.setkeeper.cli.simulate;

import io.setkeeper.remote.CommandException;
import io.setkeeper.simulator.run.Campaign;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The options of a simulation.
 *
 * @param first the first seed
 * @param seeds the number of seeds, at least 1; not used if {@code minutes} is given
 * @param minutes how long to run
 * @param trace whether a seed's trace is printed
 * @param report the file in which a seed is drawn
 * @param json whether the result is written as JSON, and nothing else
 */
record SimulationRequest(
    long first,
    long seeds,
    Optional<Integer> minutes,
    boolean trace,
    Optional<Path> report,
    boolean json) {
  private static final long DEFAULT_SEEDS = 1_000;
  private static final long MOST_SEEDS = 100_000_000;
  private static final int MOST_MINUTES = 7 * 24 * 60;

  /**
   * The range of new seeds. Every JSON reader can read them, and they are far from those that tests
   * and documentation name.
   */
  private static final long NEW_SEEDS_FROM = 1_000_000_000;

  private static final long NEW_SEEDS_TO = 1L << 52;

  /**
   * Checks the options from the command line.
   *
   * @param seeds by default 1 if one seed is to be printed or drawn, and else 1,000
   * @param named the first seed; by default one that nobody has run yet
   * @throws CommandException for an option that is not possible
   */
  static SimulationRequest of(
      Optional<Long> seeds,
      Optional<Long> named,
      Optional<Integer> minutes,
      boolean trace,
      Optional<Path> report,
      boolean json) {
    long first =
        named.orElseGet(() -> ThreadLocalRandom.current().nextLong(NEW_SEEDS_FROM, NEW_SEEDS_TO));
    if (minutes.isPresent()) {
      checkMinutes(minutes.get(), seeds.isPresent() || trace || report.isPresent());
    }
    long count = seeds.orElse(trace || report.isPresent() ? 1 : DEFAULT_SEEDS);
    if (count < 1 || count > MOST_SEEDS) {
      throw new CommandException(
          "--seeds %d is not possible".formatted(count), "Use 1 to %d".formatted(MOST_SEEDS));
    }
    if (first < 0 || first > Long.MAX_VALUE - count) {
      throw new CommandException("--seed %d is not possible".formatted(first), "Use 0 or more");
    }
    if (trace && json) {
      throw new CommandException("A trace can't be written as JSON", "Omit --trace or -o json");
    }
    report.ifPresent(SimulationRequest::checkReport);
    return new SimulationRequest(first, count, minutes, trace, report, json);
  }

  private static void checkMinutes(int minutes, boolean seedsAreNamed) {
    if (minutes < 1 || minutes > MOST_MINUTES) {
      throw new CommandException(
          "--minutes %d is not possible".formatted(minutes), "Use 1 to %d".formatted(MOST_MINUTES));
    }
    if (seedsAreNamed) {
      throw new CommandException(
          "--minutes runs as many seeds as it can, and shows no single one",
          "Omit --seeds, --trace and --report");
    }
  }

  /** The campaign to run. */
  Campaign campaign() {
    return minutes
        .map(m -> Campaign.lasting(first, Duration.ofMinutes(m)))
        .orElseGet(() -> new Campaign(first, seeds));
  }

  /** Checks the file before a long campaign, not after it. */
  private static void checkReport(Path file) {
    Path directory = file.toAbsolutePath().getParent();
    if (Files.isDirectory(file) || directory == null || !Files.isDirectory(directory)) {
      throw new CommandException(
          "--report %s can't be written".formatted(file),
          "Specify a file in an existing directory");
    }
    if (!Files.isWritable(Files.exists(file) ? file : directory)) {
      throw new CommandException("No permission to write " + file, "Specify a file elsewhere");
    }
  }
}
