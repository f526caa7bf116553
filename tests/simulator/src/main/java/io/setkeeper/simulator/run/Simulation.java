package io.setkeeper.simulator.run;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.FailoverSettings;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.cluster.SimulatedSeeding;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.fault.Adoption;
import io.setkeeper.simulator.fault.ExternalChanges;
import io.setkeeper.simulator.fault.Faults;
import io.setkeeper.simulator.fault.StallFaults;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.keeper.KeeperMutation;
import io.setkeeper.simulator.keeper.SeedFlaw;
import io.setkeeper.simulator.mark.Marks;
import io.setkeeper.simulator.migration.MigrationRun;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.plan.Commands;
import io.setkeeper.simulator.sharding.ShardingRun;
import io.setkeeper.simulator.spread.SpreadRun;
import io.setkeeper.simulator.standby.StandbyRun;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.trace.Trace;
import io.setkeeper.simulator.users.UserEdits;
import io.setkeeper.simulator.users.UserInvariants;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The run of one seed. It takes five virtual minutes: three with faults, then two without. At the
 * end, the set must be whole.
 *
 * <p>Two minutes cover the slowest regular recovery. A member that stepped down can't run for
 * election for 60 s. An election takes 12 s, and so does the sync of much data. Nine members and
 * their votes change one by one, and each config takes two heartbeats (4 s). A user writes a
 * request within seconds.
 *
 * <p>A rolling restart or a scale-down that was started at the last moment may take longer. Without
 * a majority, each pod waits for its grace period, and a recovery can't be requested while a member
 * is unavailable. So a set that is not whole yet gets two more minutes, or as much after the last
 * pod ended.
 */
public final class Simulation {
  /** The seeds from this one on have two sites. No lower seed has. */
  public static final long STANDBY_SEEDS = 5_000_000_000_000_000L;

  /** The seeds from this one on, below those with two sites, have pods that share nodes. */
  public static final long SHARED_NODES_SEEDS = 4_600_000_000_000_000L;

  private static final long FAULTS_END = 180_000;
  private static final long CALM = 120_000;
  private static final long MORE = 120_000;

  /** Eight pods, each with a grace period of 60 s, are replaced by then. */
  private static final long LATEST = 900_000;

  private static final long CHECK = 1_000;

  /** One seed in so many simulates a shard. Only a set with arbiters notices it. */
  private static final long SHARD_EVERY = 4;

  /** One seed in so many has quick failovers. Their many heartbeats make it slow. */
  private static final long SPREAD_EVERY = 11;

  /** One seed in so many has clients outside the cluster. */
  private static final long EXTERNAL_EVERY = 13;

  /** No seed that once violated an invariant has this remainder, so those runs stay the same. */
  private static final long EXTERNAL_REMAINDER = 11;

  /** One seed in so many declares users. */
  private static final long USERS_EVERY = 17;

  /** A whole set has its users within this time. */
  private static final long USERS_SETTLE = 20_000;

  /** One seed in so many runs a sharded cluster after its replica set. */
  private static final long SHARDING_EVERY = 5;

  /** In one seed of so many, the pods join a source instead of forming a set. */
  private static final long MIGRATION_EVERY = 7;

  /** One seed in so many has stalls. It takes more than twice as long. */
  private static final long STALLS_EVERY = 19;

  private static final long STALLS_REMAINDER = 3;

  /** The time in which a member would take over again after its stall. */
  private static final long AFTER_STALLS = 30_000;

  /** In one seed of so many, empty members are seeded from backups. */
  private static final long SEEDING_EVERY = 9;

  private static final long SEEDING_REMAINDER = 5;

  private Simulation() {}

  /** Runs only the sharded cluster of a seed. */
  public static Result runSharding(long seed, KeeperMutation mutation) {
    Marks marks = new Marks();
    Optional<Violation> violation =
        ShardingRun.run(seed, mutation.coordinator(), marks, Trace.silent());
    return new Result(seed, violation, marks.counts(), new Result.Statistics(0, -1, 0, 0));
  }

  /** Runs a seed. */
  public static Result run(long seed, KeeperMutation mutation, Trace trace) {
    if (seed >= STANDBY_SEEDS) {
      return runStandby(seed, mutation, trace);
    }
    boolean seeding = seed % SEEDING_EVERY == SEEDING_REMAINDER;
    if (seed >= SHARED_NODES_SEEDS) {
      return runOnSharedNodes(seed, mutation, trace, seeding);
    }
    return seed % MIGRATION_EVERY == 0
        ? runMigration(seed, mutation, trace, seeding)
        : runOwnSet(seed, mutation, trace, seeding);
  }

  private static Result runStandby(long seed, KeeperMutation mutation, Trace trace) {
    StandbyRun run = new StandbyRun(seed, mutation, trace);
    Optional<Violation> violation = run.run();
    return new Result(
        seed,
        violation,
        run.marks().counts(),
        new Result.Statistics(
            run.virtualMillis(),
            run.convergedAfter(),
            run.writesAcknowledged(),
            run.configsCommitted()));
  }

  /** Maps a number to a seed with two sites. Such a seed, or a negative number, stays as it is. */
  public static long standbySeed(long number) {
    return number < 0 || number >= STANDBY_SEEDS ? number : STANDBY_SEEDS + number;
  }

  /** Maps a number to a seed with shared nodes. Such a seed, or a negative number, stays. */
  public static long sharedNodesSeed(long number) {
    return number < 0 || (number >= SHARED_NODES_SEEDS && number < STANDBY_SEEDS)
        ? number
        : SHARED_NODES_SEEDS + number % (STANDBY_SEEDS - SHARED_NODES_SEEDS);
  }

  private static Result runOnSharedNodes(
      long seed, KeeperMutation mutation, Trace trace, boolean seeding) {
    SeededRandom random = new SeededRandom(seed);
    int replicas = random.oneOf(List.of(3, 3, 3, 3, 4, 4, 5, 6));
    AnnotationSpec annotations =
        replicas > 4 && random.happens(0.2)
            ? StatefulSetEdits.arbiter(2).apply(AnnotationSpec.NONE)
            : AnnotationSpec.NONE;
    SimulationSettings settings =
        SimulationSettings.randomized(random.split(), annotations, mutation);
    SimulatedCluster cluster = new SimulatedCluster(settings.replicas(replicas), random, trace);
    if (seed % SPREAD_EVERY == 0) {
      cluster.spreadOverNodes();
    }
    if (seeding) {
      SimulatedSeeding.withRandomBackups(cluster, random.split(), mutation.seeding());
    }
    long wholeAfter =
        new SpreadRun(cluster, random.split(), mutation.plans()).run()
            ? untilWhole(cluster, cluster::lacks, CHECK, CALM)
            : -1;
    return result(seed, cluster, cluster.violation(), wholeAfter);
  }

  /** Runs a seed with pods that join a source. */
  public static Result runMigration(long seed, KeeperMutation mutation, Trace trace) {
    return runMigration(seed, mutation, trace, false);
  }

  private static Result runMigration(
      long seed, KeeperMutation mutation, Trace trace, boolean seeding) {
    SeededRandom random = new SeededRandom(seed);
    AnnotationSpec annotations =
        random.happens(0.1)
            ? StatefulSetEdits.arbiter(2).apply(AnnotationSpec.NONE)
            : AnnotationSpec.NONE;
    SimulationSettings settings =
        SimulationSettings.randomized(random.split(), annotations, mutation);
    SimulatedCluster cluster = new SimulatedCluster(settings.replicas(0), random, trace);
    if (seed % SPREAD_EVERY == 0) {
      cluster.spreadOverNodes();
    }
    if (seeding) {
      SimulatedSeeding.withRandomBackups(cluster, random.split(), mutation.seeding());
    }
    MigrationRun migration = new MigrationRun(cluster, random.split(), mutation.plans());
    long wholeAfter =
        migration.runWithFaults()
            ? untilWhole(cluster, migration::lacks, MigrationRun.SETTLES, MigrationRun.DEADLINE)
            : -1;
    return result(seed, cluster, cluster.violation(), wholeAfter);
  }

  /** Runs a seed with pods that form their own set, or whose set is adopted. */
  public static Result runOwnSet(long seed, KeeperMutation mutation, Trace trace) {
    return runOwnSet(seed, mutation, trace, mutation.seeding() != SeedFlaw.NONE);
  }

  private static Result runOwnSet(
      long seed, KeeperMutation mutation, Trace trace, boolean seeding) {
    SeededRandom random = new SeededRandom(seed);
    SeededRandom faultRandom = random.split();
    boolean adopted = random.happens(0.15);
    AnnotationSpec annotations =
        adopted
            ? StatefulSetEdits.paused(true).apply(AnnotationSpec.NONE)
            : random.happens(0.1)
                ? StatefulSetEdits.arbiter(2).apply(AnnotationSpec.NONE)
                : AnnotationSpec.NONE;
    SimulatedCluster cluster =
        new SimulatedCluster(
            SimulationSettings.randomized(random.split(), annotations, mutation), random, trace);
    if (seed % SHARD_EVERY == 0) {
      cluster.mongods().joinShardedCluster();
    }
    if (seed % SPREAD_EVERY == 0) {
      cluster.spreadOverNodes();
    }
    if (seed % (3 * SPREAD_EVERY) == 0) {
      cluster.annotate(
          "the shortest election timeout is asked for",
          asked -> asked.withElectionTimeout(Optional.of(FailoverSettings.SHORTEST)));
    }
    if (seed % USERS_EVERY == 0) {
      new UserEdits(cluster, new SeededRandom(-seed).split(), FAULTS_END);
    }
    if (adopted) {
      new Adoption(cluster, faultRandom.split());
    }
    Faults faults = new Faults(cluster, faultRandom, adopted ? Adoption.QUIET : 0);
    if (seeding) {
      SimulatedSeeding.withRandomBackups(cluster, random.split(), mutation.seeding());
      faults.emptyVolumesOften();
    }
    // The commands have a random source of their own, so that they change no other run.
    Optional<Commands> commands = Commands.draw(cluster, new SeededRandom(~seed), mutation.plans());
    Optional<ExternalChanges> external =
        seed % EXTERNAL_EVERY == EXTERNAL_REMAINDER
            ? Optional.of(
                new ExternalChanges(
                    cluster, new SeededRandom(-seed).split(), adopted ? Adoption.QUIET : 0))
            : Optional.empty();
    Optional<StallFaults> stalls =
        seed % STALLS_EVERY == STALLS_REMAINDER
            ? Optional.of(
                new StallFaults(cluster, faultRandom.split(), adopted ? Adoption.QUIET : 0))
            : Optional.empty();
    long wholeAfter = -1;
    if (cluster.runUntil(FAULTS_END)) {
      stalls.ifPresent(StallFaults::end);
      faults.end();
      external.ifPresent(ExternalChanges::end);
      if (commands.map(Commands::end).orElse(true)) {
        long least = Math.max(USERS_SETTLE, FAULTS_END + CALM - cluster.timeline().now());
        wholeAfter = untilWhole(cluster, cluster::lacks, least, CALM + MORE);
      }
      external.ifPresent(ExternalChanges::checkEnd);
      if (wholeAfter >= 0 && stalls.filter(StallFaults::runAlone).isPresent()) {
        untilWhole(cluster, cluster::lacks, AFTER_STALLS, CALM);
      }
    }
    Optional<Violation> violation = cluster.violation();
    if (violation.isEmpty() && seed % SHARDING_EVERY == 0) {
      violation = ShardingRun.run(seed, mutation.coordinator(), cluster.marks(), trace);
    }
    return result(seed, cluster, violation, wholeAfter);
  }

  private static Result result(
      long seed, SimulatedCluster cluster, Optional<Violation> violation, long wholeAfter) {
    return new Result(
        seed,
        violation,
        cluster.marks().counts(),
        new Result.Statistics(
            cluster.timeline().now(),
            wholeAfter,
            cluster.checker().writesAcknowledged(),
            cluster.checker().configsCommitted()));
  }

  /** Runs without faults for at least {@code least} milliseconds, and until nothing lacks. */
  private static long untilWhole(
      SimulatedCluster cluster, Supplier<Optional<String>> lacks, long least, long most) {
    long start = cluster.timeline().now();
    long since = -1;
    long latest = start + most;
    for (long moment = start + CHECK;
        moment <= start + least || (moment <= latest && lacks.get().isPresent());
        moment += CHECK) {
      if (!cluster.runUntil(moment)) {
        return -1;
      }
      if (cluster.nodes().arePodsChanging()) {
        latest = Math.max(latest, Math.min(moment + MORE, LATEST));
      }
      if (lacks.get().isPresent()) {
        since = -1;
      } else if (since < 0) {
        since = moment;
      }
    }
    cluster.checker().found(lacks.get().map(what -> new Violation("whole-in-the-end", what)));
    Optional<SimulatedMongod> primary = cluster.primary();
    primary.ifPresent(cluster.checker()::lastPrimary);
    if (since >= 0 && cluster.timeline().now() - since >= USERS_SETTLE) {
      primary.ifPresent(new UserInvariants(cluster)::checkEnd);
    }
    return since < 0 ? -1 : since - start;
  }
}
