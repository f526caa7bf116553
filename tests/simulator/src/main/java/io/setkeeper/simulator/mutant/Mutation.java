package io.setkeeper.simulator.mutant;

import io.setkeeper.simulator.run.Result;
import io.setkeeper.simulator.run.Simulation;
import io.setkeeper.simulator.sharding.CoordinatorFlaw;
import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** The search for a seed that detects a mutant. */
public final class Mutation {
  /** The number of seeds within which each mutant must be detected. */
  public static final long SEEDS = 2_000;

  private Mutation() {}

  /**
   * The result for a mutant.
   *
   * @param caught a run in which the mutant violated its invariant; empty if there was none
   * @param run the number of seeds that were run
   */
  public record Verdict(Mutant mutant, Optional<Result> caught, long run) {}

  /** Runs seeds from 1 on every core, until one detects the mutant. */
  public static Verdict check(Mutant mutant) throws InterruptedException {
    AtomicLong next = new AtomicLong(1);
    AtomicLong run = new AtomicLong();
    AtomicReference<Optional<Result>> caught = new AtomicReference<>(Optional.empty());
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
      threads.add(
          Thread.ofPlatform()
              .daemon()
              .start(
                  () -> {
                    long seed;
                    while (caught.get().isEmpty() && (seed = next.getAndIncrement()) <= SEEDS) {
                      Result result =
                          mutant.coordinator() == CoordinatorFlaw.NONE
                              ? Simulation.run(seed, mutant, Trace.silent())
                              : Simulation.runSharding(seed, mutant);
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

  private static boolean isCaught(Mutant mutant, Result result) {
    return result.violation().filter(v -> v.invariant().equals(mutant.caughtBy())).isPresent();
  }
}
