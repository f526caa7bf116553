package io.setkeeper.simulator.migration;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.cluster.SourceSet;
import io.setkeeper.simulator.fault.Faults;
import io.setkeeper.simulator.fault.SourceFaults;
import io.setkeeper.simulator.keeper.PlanMutation;
import io.setkeeper.simulator.mark.MigrationMarks;
import io.setkeeper.simulator.plan.Commands;
import io.setkeeper.simulator.plan.Migrating;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A run in which the pods join a source, and a user migrates. The command waits for a healthy set,
 * so faults from the start would keep most runs in the first phase. They begin at a random step
 * instead.
 */
public final class MigrationRun {
  /** The shortest time after the faults in milliseconds, in which a late action would arrive. */
  public static final long SETTLES = 20_000;

  /** The longest time after the faults. Seven pods may still have to sync, and get their votes. */
  public static final long DEADLINE = 420_000;

  /** The time by which the source works, and the StatefulSet gets its pods. */
  private static final long START = 16_000;

  private static final long LATEST_FAULTS = 200_000;

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final Optional<SourceAutomation> automation;
  private final Migrating task;
  private final Commands commands;

  /**
   * @param cluster has a StatefulSet without replicas
   */
  public MigrationRun(SimulatedCluster cluster, SeededRandom random, PlanMutation mutation) {
    this.cluster = cluster;
    this.random = random;
    cluster.source().install(members(random));
    if (random.happens(0.9)) {
      cluster.mongods().setDefaultWriteConcern();
    }
    cluster.observe(new MigrationInvariants(cluster));
    this.automation =
        random.happens(0.15)
            ? Optional.of(new SourceAutomation(cluster, random.split()))
            : Optional.empty();
    this.task =
        new Migrating(
            cluster, random.split(), () -> automation.filter(SourceAutomation::runs).isEmpty());
    this.commands =
        Commands.migrating(
            task, cluster, random.split(), mutation, START + random.between(1, 15_000));
    cluster.after(START, this::join);
  }

  /** Draws a source. The one with priority 5 and an arbiter is the default of Bitnami's chart. */
  private static List<Member> members(SeededRandom random) {
    int voters = random.oneOf(List.of(1, 1, 2, 3, 3, 3, 3, 3, 4, 5, 7, 7));
    boolean hasArbiter = voters >= 3 && random.happens(0.4);
    int firstId = random.oneOf(List.of(0, 0, 10));
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < voters; i++) {
      members.add(
          hasArbiter && i == voters - 1
              ? Member.arbiter(firstId + i, SourceSet.host(i))
              : Member.voter(firstId + i, SourceSet.host(i)));
    }
    members.set(
        0, members.getFirst().with(1, hasArbiter ? 5 : random.oneOf(List.of(1.0, 1.0, 0.5, 5.0))));
    if (voters > 1 && random.happens(0.1)) {
      members.set(1, members.get(1).with(1, 0));
    }
    if (random.happens(0.1)) {
      members.add(Member.newcomer(firstId + voters, SourceSet.host(voters)));
    }
    return members;
  }

  /** Applies the manifests. Some name only one seed, and some omit the set's identity. */
  private void join() {
    int replicas = random.oneOf(List.of(1, 2, 3, 3, 3, 3, 3, 3, 4, 5, 8));
    List<HostPort> hosts =
        cluster.source().members().stream()
            .filter(it -> !it.arbiterOnly())
            .map(Member::host)
            .toList();
    Join.Request request =
        new Join.Request(
            random.happens(0.3) ? List.of(random.oneOf(hosts)) : hosts,
            cluster
                .source()
                .running()
                .getFirst()
                .config()
                .flatMap(ReplicaSetConfig::replicaSetId)
                .filter(_ -> random.happens(0.5)),
            Optional.empty(),
            OptionalInt.empty());
    cluster
        .api()
        .order(
            "%d pods are to join %s".formatted(replicas, request.seeds()),
            set -> set.scaledTo(replicas).withAnnotations(set.annotations().withJoin(request)));
    cluster.marks().reached(MigrationMarks.JOINS);
  }

  /** Runs until the faults have ended. Returns whether the run can continue. */
  public boolean runWithFaults() {
    long step = random.between(0, task.plannedSteps());
    boolean shouldContinue = cluster.runUntil(START);
    while (shouldContinue && task.isBefore(step) && cluster.timeline().now() < LATEST_FAULTS) {
      shouldContinue = pass(100);
    }
    Faults faults = new Faults(cluster, random.split(), random.oneOf(List.of(0L, 0L, 10_000L)));
    SourceFaults ofSource = new SourceFaults(cluster, random.split());
    if (!pass(random.between(20_000, 120_000))) {
      return false;
    }
    faults.end();
    ofSource.end();
    automation.ifPresent(SourceAutomation::stop);
    return commands.end();
  }

  private boolean pass(long millis) {
    return cluster.runUntil(cluster.timeline().now() + millis);
  }

  /** What the set or the last command still lacks; empty if both are done. */
  public Optional<String> lacks() {
    return cluster.lacks().or(task::unfinished);
  }
}
