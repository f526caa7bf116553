package io.setkeeper.simulator.run;

import io.setkeeper.simulator.keeper.KeeperMutation;
import io.setkeeper.simulator.mark.ExpectedMarks;
import io.setkeeper.simulator.mark.SpreadMarks;
import io.setkeeper.simulator.mark.StandbyMarks;
import io.setkeeper.simulator.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A campaign: many seeds, run on every core until all are done or one violates an invariant.
 *
 * @param first the first seed
 * @param seeds the largest number of seeds
 * @param longest the real time after which no further seed is started; empty for no limit
 * @param mutation a deliberate fault in the sidecars; {@link KeeperMutation#NONE} except when the
 *     simulator itself is tested
 */
public record Campaign(
    long first, long seeds, Optional<Duration> longest, KeeperMutation mutation) {
  /** The number of seeds from which on every expected mark must be reached. */
  public static final long ENOUGH = 1_000;

  /** Creates a campaign of a number of seeds, with the sidecars of production. */
  public Campaign(long first, long seeds) {
    this(first, seeds, Optional.empty(), KeeperMutation.NONE);
  }

  /** Creates a campaign that runs for a time, with the sidecars of production. */
  public static Campaign lasting(long first, Duration longest) {
    return new Campaign(first, Long.MAX_VALUE - first, Optional.of(longest), KeeperMutation.NONE);
  }

  /**
   * The result of a campaign.
   *
   * @param run the number of seeds that were run
   * @param failure the run with the lowest seed that violated an invariant
   * @param marks the number of seeds that reached each mark
   * @param missing the expected marks that no seed reached; empty for fewer than {@link #ENOUGH}
   *     seeds, and if it was stopped
   * @param took the real time that it took
   * @param isStopped whether it was stopped before its end
   */
  public record Report(
      long run,
      Optional<Result> failure,
      Map<String, Long> marks,
      List<String> missing,
      Duration took,
      boolean isStopped) {
    public Report {
      marks = Map.copyOf(marks);
      missing = List.copyOf(missing);
    }

    /** Returns whether it ran to its end, without a violation or a missing mark. */
    public boolean passed() {
      return failure.isEmpty() && missing.isEmpty() && !isStopped;
    }

    /** Returns the seeds per second. */
    public double pace() {
      return run / Math.max(0.001, took.toMillis() / 1_000.0);
    }
  }

  /** Returns the command that runs one seed again and prints every event. */
  public static String replay(long seed) {
    return "./setkeeper simulate --seeds 1 --seed %d --trace".formatted(seed);
  }

  /**
   * Runs the campaign on every core.
   *
   * @param progress receives the number of seeds that were run, after each seed, from any thread
   * @param isStopped whether no further seed is to be started. Those in progress are finished
   */
  public Report run(Consumer<Long> progress, BooleanSupplier isStopped)
      throws InterruptedException {
    return new Running(this, progress, isStopped).run();
  }

  /** The first seed of a campaign with two sites: a new one, unless a number is given. */
  public static long firstStandbySeed(Optional<Long> number) {
    return Simulation.standbySeed(
        number.orElseGet(() -> ThreadLocalRandom.current().nextLong(1L << 30, 1L << 50)));
  }

  /** The first seed of a campaign with shared nodes: a new one, unless a number is given. */
  public static long firstSharedNodesSeed(Optional<Long> number) {
    return Simulation.sharedNodesSeed(
        number.orElseGet(() -> ThreadLocalRandom.current().nextLong(1L << 30, 1L << 48)));
  }

  private List<String> expectedMarks() {
    if (first >= Simulation.STANDBY_SEEDS) {
      return StandbyMarks.all();
    }
    return first >= Simulation.SHARED_NODES_SEEDS ? SpreadMarks.all() : ExpectedMarks.marks();
  }

  /** The state of a running campaign. */
  private static final class Running {
    private final Campaign campaign;
    private final Consumer<Long> progress;
    private final BooleanSupplier isStopped;
    private final AtomicLong next;
    private final AtomicBoolean failed = new AtomicBoolean();
    private final Map<String, Long> marks = new TreeMap<>();
    private final List<RuntimeException> broken = new ArrayList<>();
    private Optional<Result> failure = Optional.empty();
    private final long began = System.nanoTime();
    private long run;

    Running(Campaign campaign, Consumer<Long> progress, BooleanSupplier isStopped) {
      this.isStopped = isStopped;
      this.campaign = campaign;
      this.progress = progress;
      this.next = new AtomicLong(campaign.first());
    }

    Report run() throws InterruptedException {
      List<Thread> threads = new ArrayList<>();
      for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
        threads.add(Thread.ofPlatform().name("simulate-" + i).daemon().start(this::work));
      }
      for (Thread thread : threads) {
        thread.join();
      }
      if (!broken.isEmpty()) {
        throw broken.getFirst();
      }
      boolean isCutShort = isStopped.getAsBoolean() && run < campaign.seeds();
      List<String> missing =
          run < ENOUGH || isCutShort
              ? List.of()
              : campaign.expectedMarks().stream().filter(mark -> !marks.containsKey(mark)).toList();
      return new Report(
          run, failure, marks, missing, Duration.ofNanos(System.nanoTime() - began), isCutShort);
    }

    private void work() {
      while (!failed.get() && !isOver() && !isStopped.getAsBoolean()) {
        long seed = next.getAndIncrement();
        if (seed >= campaign.first() + campaign.seeds()) {
          return;
        }
        try {
          add(Simulation.run(seed, campaign.mutation(), Trace.silent()));
        } catch (RuntimeException e) {
          isBroken(seed, e);
        }
      }
    }

    private boolean isOver() {
      return campaign
          .longest()
          .filter(longest -> System.nanoTime() - began > longest.toNanos())
          .isPresent();
    }

    private synchronized void add(Result result) {
      run++;
      result.marks().keySet().forEach(mark -> marks.merge(mark, 1L, Long::sum));
      boolean earlier = failure.map(f -> f.seed() > result.seed()).orElse(true);
      if (result.violation().isPresent() && earlier) {
        failed.set(true);
        failure = Optional.of(result);
      }
      progress.accept(run);
    }

    private synchronized void isBroken(long seed, RuntimeException e) {
      failed.set(true);
      broken.add(new IllegalStateException("seed " + seed + " broke the simulator itself", e));
    }
  }
}
