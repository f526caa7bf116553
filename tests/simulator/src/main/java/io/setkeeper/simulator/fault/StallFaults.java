package io.setkeeper.simulator.fault;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.stall.StallTimeout;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mark.ExpectedMarks;
import io.setkeeper.simulator.mongod.Disk;
import io.setkeeper.simulator.mongod.Disk.State;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The faults of members that run, but make no progress. They first occur among a run's other
 * faults. Once the set has converged, some occur again alone, where the outcome is known.
 */
public final class StallFaults {
  /** The time after the stall timeout within which majority writes must resume. */
  private static final long RESUME = 30_000;

  /** A sidecar may learn this late that the other disks have returned: a requeue and a test. */
  private static final long PASS = 3_000;

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final FaultContext context;
  private final UserChanges changes;
  private final StallInvariants invariants;
  private final Set<String> affected = new TreeSet<>();

  /**
   * @param quiet the time before the first fault, in milliseconds
   */
  public StallFaults(SimulatedCluster cluster, SeededRandom random, long quiet) {
    this.cluster = cluster;
    this.random = random;
    this.context = new FaultContext(cluster, random);
    this.changes = new UserChanges(context, () -> false);
    this.invariants = new StallInvariants(cluster);
    cluster.mongods().enableStalls();
    if (random.happens(0.7)) {
      cluster.nodes().useRestartProbe();
    }
    context.later(quiet + 5_000, quiet + 30_000, this::next);
  }

  private void next() {
    List<PodRun> pods = List.copyOf(cluster.nodes().pods());
    if (!pods.isEmpty()) {
      PodRun any = random.oneOf(pods);
      begin(random.happens(0.6) ? primary().orElse(any) : any, pods);
      switch ((int) random.between(1, 8)) {
        case 1 -> changes.pause();
        case 2, 3 -> context.later(0, 25_000, () -> changes.annotateMember(any.ordinal()));
        case 4 -> annotate(StallTimeout.OFF);
        case 5, 6 -> annotateTime();
        default -> {}
      }
    }
    context.later(5_000, 50_000, this::next);
  }

  private void begin(PodRun pod, List<PodRun> pods) {
    long millis =
        random.happens(0.3) ? random.between(500, 12_000) : random.between(12_000, 70_000);
    switch ((int) random.between(1, 10)) {
      case 1 -> stall(pods, random.between(0, 15_000), millis);
      case 2, 3 -> stall(pods.stream().filter(_ -> random.happens(0.5)).toList(), 5_000, millis);
      case 4 -> set(pod, State.SLOW, 3 * millis);
      case 5 -> set(pod, millis % 2 == 0 ? State.CHECKPOINT : State.SATURATED, millis / 2);
      case 6 -> lock(pod, millis);
      case 7 -> new ProcessFaults(context).freeze(pod, true, false, 30_000, 70_000);
      default -> set(pod, State.STALLED, millis);
    }
  }

  /** Stalls disks, which stop and return up to {@code spread} milliseconds apart. */
  private void stall(List<PodRun> pods, long spread, long millis) {
    for (PodRun pod : pods) {
      long start = random.between(0, spread);
      long end = spread + millis + random.between(0, spread);
      after(start, () -> set(pod, State.STALLED, end - start));
    }
  }

  private void set(PodRun pod, State state, long millis) {
    Disk disk = disk(pod);
    if (disk.now().state() == State.WORKS) {
      affected.add(pod.name());
      cluster.traceFault("the disk of %s: %s for %d ms".formatted(pod.name(), state, millis));
      disk.set(state);
      after(millis, () -> disk.set(State.WORKS));
    }
  }

  /** Runs something later, unless {@link #end} comes in between. */
  private void after(long millis, Runnable what) {
    if (context.isOver()) {
      cluster.after(millis, what);
    } else {
      context.later(millis, millis, what);
    }
  }

  /** Most snapshot tools also freeze the file system. */
  private void lock(PodRun pod, long millis) {
    Disk disk = disk(pod);
    if (disk.now().works() && pod.mongod().filter(SimulatedMongod::takesConnections).isPresent()) {
      affected.add(pod.name());
      cluster.traceFault("a user locks %s for %d ms".formatted(pod.name(), millis));
      disk.lock(true);
      if (random.happens(0.7)) {
        set(pod, State.STALLED, millis);
      }
      after(millis, () -> disk.lock(false));
    }
  }

  private void annotateTime() {
    Optional<Duration> time = Optional.of(Duration.ofSeconds(random.between(3, 20)));
    annotate(new StallTimeout(time.filter(_ -> random.happens(0.5)), true));
  }

  private void annotate(StallTimeout timeout) {
    cluster.annotate("the stall timeout is " + timeout, it -> it.withStallTimeout(timeout));
  }

  /** Ends the faults. */
  public void end() {
    context.end();
    annotateTime();
    for (String pod : affected) {
      cluster.mongods().disk(pod).set(State.WORKS);
      cluster.mongods().disk(pod).lock(false);
    }
  }

  /** Runs a known sequence of faults in a converged set. Returns whether the run can continue. */
  public boolean runAlone() {
    if (primary().isEmpty()) {
      return true;
    }
    PodRun first = primary().orElseThrow();
    if (random.happens(0.5)) {
      changes.prefer(first.ordinal());
    }
    if (random.happens(0.3)) {
      set(first, State.SLOW, 150_000);
      pass(150_000);
    } else {
      set(random.oneOf(List.copyOf(cluster.nodes().pods())), State.STALLED, 40_000);
      after(timeout() + 10_000, () -> cluster.nodes().crashMongod(first));
      pass(60_000);
    }
    primary().ifPresent(this::forbidActions);
    pass(40_000);
    long spread = Math.max(0, timeout() - PASS);
    // The other disks must still be stalled when a sidecar first tests them. A secondary's timeout
    // may start only with the test write that follows the primary's timeout.
    long together = 2 * timeout() + 5_000;
    invariants.sharedStall(true);
    stall(List.copyOf(cluster.nodes().pods()), spread, together);
    pass(2 * spread + together + 5_000);
    invariants.sharedStall(false);
    pass(10_000);
    primary().ifPresent(this::stallPrimary);
    return pass(0);
  }

  /** Starts a fault that looks like a reason to act, but is none. */
  private void forbidActions(PodRun primary) {
    switch ((int) random.between(1, 5)) {
      case 1 -> lock(primary, 30_000);
      case 2 -> {
        cluster.annotate("paused", StatefulSetEdits.paused(true));
        set(primary, State.STALLED, 30_000);
        after(35_000, () -> cluster.annotate("unpaused", StatefulSetEdits.paused(false)));
      }
      case 3 -> {
        stall(
            cluster.nodes().pods().stream().filter(it -> !it.equals(primary)).toList(), 0, 30_000);
        after(20_000, () -> changes.annotateMember(primary.ordinal()));
      }
      default -> set(primary, State.UNSAMPLED, 36_000);
    }
  }

  private void stallPrimary(PodRun pod) {
    ReplicaSetConfig config = pod.mongod().flatMap(SimulatedMongod::config).orElseThrow();
    List<Member> others =
        config.voters().stream()
            .filter(it -> !it.arbiterOnly() && !it.host().equals(Names.host(pod.ordinal())))
            .toList();
    boolean isReplaceable =
        others.size() >= config.majority()
            && others.stream().anyMatch(it -> it.priority() > 0)
            && cluster.lacks().isEmpty();
    MemberCondition stall =
        new MemberCondition(MemberCondition.Kind.DISK_STALLED, cluster.timeline().instant());
    boolean isLimited =
        cluster.api().state().pods().stream().anyMatch(it -> it.diskFailovers().limit(stall));
    long deadline = (isLimited ? StallRecovery.STALL_BEYOND_LIMIT.toMillis() : timeout()) + RESUME;
    int before = cluster.checker().writesAcknowledged();
    set(pod, State.STALLED, deadline + 1);
    if (pass(deadline) && isReplaceable) {
      if (cluster.checker().writesAcknowledged() > before) {
        cluster.marks().reached(ExpectedMarks.WRITES_RESUME);
      } else {
        cluster.violates(
            new Violation(
                "writes-resume",
                "no majority write for %d ms after %s has stalled"
                    .formatted(deadline, pod.name())));
      }
    }
  }

  private long timeout() {
    Duration election =
        cluster.primary().flatMap(SimulatedMongod::config).stream()
            .map(it -> it.failover().electionTimeout())
            .findFirst()
            .orElse(Duration.ZERO);
    return cluster.statefulSet().annotations().stallTimeout().given(election).toMillis();
  }

  private boolean pass(long millis) {
    return cluster.runUntil(cluster.timeline().now() + millis);
  }

  private Optional<PodRun> primary() {
    return cluster.primary().flatMap(it -> cluster.nodes().pod(Names.ordinal(it.place())));
  }

  private Disk disk(PodRun pod) {
    return cluster.mongods().disk(pod.name());
  }
}
