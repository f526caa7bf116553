package io.setkeeper.simulator.mutant;

import io.setkeeper.simulator.keeper.CoordinatorFlaw;
import io.setkeeper.simulator.run.Result;
import io.setkeeper.simulator.run.Simulation;
import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** The search for a seed that detects a mutant. */
public final class Mutation {
  /** The number of seeds within which each mutant must be detected. */
  public static final long SEEDS = 2_000;

  private static final ResourceBundle KNOWN =
      ResourceBundle.getBundle(Mutation.class.getPackageName() + ".seeds");

  private Mutation() {}

  /**
   * The result for a mutant.
   *
   * @param caught a run in which the mutant violated its invariant; empty if there was none
   * @param run the number of seeds that were run
   */
  public record Verdict(Mutant mutant, Optional<Result> caught, long run) {}

  /**
   * Tries the seed that has detected the mutant before, and searches if it no longer does.
   *
   * @param isStopped whether the search is to end early
   */
  public static Verdict check(Mutant mutant, BooleanSupplier isStopped)
      throws InterruptedException {
    Optional<Result> caught =
        knownSeed(mutant).map(seed -> run(mutant, seed)).filter(result -> isCaught(mutant, result));
    return caught.isPresent() ? new Verdict(mutant, caught, 1) : search(mutant, isStopped);
  }

  private static Optional<Long> knownSeed(Mutant mutant) {
    String name = mutant.name();
    return KNOWN.containsKey(name)
        ? Optional.of(Long.valueOf(KNOWN.getString(name)))
        : Optional.empty();
  }

  /** Runs seeds from 1 on every core, until one detects the mutant. */
  private static Verdict search(Mutant mutant, BooleanSupplier isStopped)
      throws InterruptedException {
    AtomicLong next = new AtomicLong(1);
    AtomicLong run = new AtomicLong();
    AtomicReference<Optional<Result>> caught = new AtomicReference<>(Optional.empty());
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
      threads.add(
          Thread.ofPlatform()
              .daemon()
              .start(() -> {
                long seed;
                while (caught.get().isEmpty()
                    && !isStopped.getAsBoolean()
                    && (seed = next.getAndIncrement()) <= SEEDS) {
                  Result result = run(mutant, seed);
                  run.incrementAndGet();
                  if (isCaught(mutant, result)) {
                    caught.compareAndSet(Optional.empty(), Optional.of(result));
                  }
                }
              }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    return new Verdict(mutant, caught.get(), run.get());
  }

  private static Result run(Mutant mutant, long seed) {
    if (mutant.needsStandby()) {
      return Simulation.run(Simulation.standbySeed(seed), mutant, Trace.silent());
    }
    if (mutant.needsSharedNodes()) {
      return Simulation.run(Simulation.sharedNodesSeed(seed), mutant, Trace.silent());
    }
    if (mutant.needsSource()) {
      return Simulation.runMigration(seed, mutant, Trace.silent());
    }
    return mutant.coordinator() == CoordinatorFlaw.NONE
        ? Simulation.runOwnSet(seed, mutant, Trace.silent())
        : Simulation.runSharding(seed, mutant);
  }

  private static boolean isCaught(Mutant mutant, Result result) {
    return result.violation().filter(v -> v.invariant().equals(mutant.caughtBy())).isPresent();
  }
}
