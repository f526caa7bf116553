package io.setkeeper.simulator.spread;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.plan.spread.Move;
import io.setkeeper.core.plan.spread.Placeholder;
import io.setkeeper.core.plan.spread.SpreadStep;
import io.setkeeper.core.plan.spread.SpreadStep.Change;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.fault.Faults;
import io.setkeeper.simulator.keeper.PlanMutation;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.kubernetes.Scheduler;
import io.setkeeper.simulator.kubernetes.Scheduler.Node;
import io.setkeeper.simulator.plan.Command;
import io.setkeeper.simulator.plan.SpreadInvariants;
import io.setkeeper.simulator.plan.Spreading;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A run in which a set forms while nodes are cordoned, and is then spread among the usual faults
 * and those of its nodes. When the faults have ended, a person spreads it until nothing moves.
 */
public final class SpreadRun {
  private static final long FORMING = 180_000;
  private static final long FAULTS = 120_000;

  /** The time in which the sidecars carry out the last annotations. */
  private static final long SETTLING = 15_000;

  /** The longest absence of the command, and the time for all moves. */
  private static final long DEADLINE = 35 * 60_000;

  /** The faults that follow a step of the command. */
  private enum Fault {
    POD_DELETED,
    OTHER_POD_DELETED,
    OTHER_NODE_OFF,
    NODE_OFF,
    PLACEHOLDER_EVICTED,
    ROOM_TAKEN,
    ROOM_ADDED,
    CORDON,
    DRAIN_BETWEEN_CALLS,
    COMMAND_KILLED,
    OPT_IN_REMOVED
  }

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final PlanMutation mutation;
  private final Scheduler scheduler;
  private final SpreadInvariants invariants;
  private final Spreading task;
  private final double faultsPerStep;
  private boolean hasFaults = true;

  /** Creates the nodes, before the cluster has run. */
  public SpreadRun(SimulatedCluster cluster, SeededRandom random, PlanMutation mutation) {
    this.cluster = cluster;
    this.random = random;
    this.mutation = mutation;
    this.scheduler = new Scheduler(cluster.nodes(), cluster.timeline(), random.split(), nodes());
    this.invariants = new SpreadInvariants(cluster, scheduler);
    this.faultsPerStep = random.oneOf(List.of(0.0, 0.1, 0.15, 0.25));
    this.task =
        new Spreading(
            cluster, scheduler, invariants, mutation, random.happens(0.4), this::afterStep);
  }

  /** Runs until the last call of the command has finished. Returns whether the run can continue. */
  public boolean run() {
    if (!runFor(FORMING, () -> cluster.nodes().areAllReady() && cluster.lacks().isEmpty())) {
      return false;
    }
    for (Node node : scheduler.nodes()) {
      node.room = scheduler.podsOn(node).size() + random.oneOf(List.of(0, 1, 1, 1, 2, 2));
      node.isCordoned = random.happens(0.1);
    }
    scheduler.autoscale(random.happens(0.1));
    Faults faults = new Faults(cluster, random.split(), random.between(0, FAULTS / 2));
    long delay = random.happens(0.15) ? FAULTS + SETTLING : 0;
    Command command = Command.after(delay, task, cluster, random.split(), mutation);
    if (!runFor(FAULTS, () -> false)) {
      return false;
    }
    hasFaults = false;
    scheduler.nodes().forEach(node -> node.isOff = false);
    faults.end();
    command.endFaults();
    if (!runFor(SETTLING, () -> false)) {
      return false;
    }
    scheduler.autoscale(false);
    task.beQuiet();
    if (!runFor(DEADLINE, task::isDone)) {
      return false;
    }
    command.end();
    if (task.isDone()) {
      invariants.checkEnd();
    } else {
      cluster.violates(
          new Violation("spread-in-the-end", cluster.lacks().orElse("the command does not end")));
    }
    return cluster.violation().isEmpty();
  }

  /** Three to six nodes in up to four zones. Only the first ones take the new pods. */
  private List<Node> nodes() {
    int zones = random.oneOf(List.of(0, 1, 2, 3, 3, 4));
    int open = random.oneOf(List.of(1, 2, 2, 2, 3));
    int pods = cluster.statefulSet().replicas();
    return IntStream.range(0, (int) random.between(3, 6))
        .mapToObj(i -> {
          long zone = i < 2 && random.happens(0.3) ? 0 : i % Math.max(1, zones);
          Node node =
              new Node("node-" + i, zones == 0 ? Optional.empty() : Optional.of("zone-" + zone));
          node.room = Math.ceilDiv(pods, open) + (int) random.between(0, 1);
          node.isCordoned = i >= open;
          return node;
        })
        .toList();
  }

  private boolean runFor(long millis, BooleanSupplier isOver) {
    long end = cluster.timeline().now() + millis;
    while (cluster.timeline().now() < end && !isOver.getAsBoolean()) {
      if (!cluster.runUntil(cluster.timeline().now() + 1_000)) {
        return false;
      }
      if (!mutation.skips().test(Placeholder.LIFETIME)) {
        scheduler.expire();
      }
      invariants.checkBlockers();
      scheduler.pending().forEach(this::makeRoom);
    }
    return true;
  }

  /** An administrator helps a pod that no node would take even without placeholders. */
  private void makeRoom(PodRun pod) {
    if (scheduler.ageOf(pod).toSeconds() > 10 && scheduler.nodesFor(pod).isEmpty()) {
      addRoom(
          random.oneOf(
              scheduler.nodes().stream()
                  .filter(it -> scheduler.reaches(pod.ordinal(), it))
                  .toList()));
    }
  }

  private void addRoom(Node node) {
    node.isCordoned = false;
    node.room = Math.max(node.room, scheduler.podsOn(node).size() + 1);
    cluster.traceOrder(node.name + " gets room");
  }

  private void afterStep(SpreadStep step) {
    if (!hasFaults || step.move().isEmpty()) {
      return;
    }
    aimAt(step.change(), step.move().orElseThrow());
    if (step.change() == Change.END && random.happens(2 * faultsPerStep)) {
      // A descheduler undoes the move.
      cluster.after(10_000, () -> begin(Fault.POD_DELETED, step.move().orElseThrow()));
    }
    if (!random.happens(step.change() == Change.BEGIN ? 3 * faultsPerStep : faultsPerStep)) {
      return;
    }
    for (long i = random.between(1, 3); i > 0; i--) {
      Fault fault = random.oneOf(List.of(Fault.values()));
      cluster.after(random.between(0, 1_900), () -> begin(fault, step.move().orElseThrow()));
    }
  }

  /** Begins the faults that matter only right after one kind of step, and would be too rare. */
  private void aimAt(Change change, Move move) {
    SeededRandom chance = cluster.random();
    if (change == Change.BEGIN && chance.happens(faultsPerStep / 3)) {
      task.endCall(12 * 60_000);
    } else if (change == Change.BEGIN && chance.happens(faultsPerStep)) {
      begin(Fault.DRAIN_BETWEEN_CALLS, move);
    } else if (change == Change.DELETE_TRIALS && chance.happens(faultsPerStep)) {
      Optional<PodRun> pod = cluster.nodes().pod(move.ordinal());
      pod.ifPresent(cluster.nodes()::powerOff);
      cluster.after(40_000, () -> pod.ifPresent(cluster.nodes()::powerOn));
    }
  }

  private void begin(Fault fault, Move move) {
    if (!hasFaults) {
      return;
    }
    cluster.traceFault("%s beside the move of %s".formatted(fault, move.pod()));
    Node any = random.oneOf(scheduler.nodes());
    switch (fault) {
      case POD_DELETED -> cluster.nodes().delete(move.pod());
      case OTHER_POD_DELETED ->
          scheduler.podsOn(any).stream().limit(1).forEach(it -> cluster.nodes().delete(it.name()));
      case OTHER_NODE_OFF -> powerOff(any);
      case NODE_OFF -> scheduler.nodeOf(move.podUid()).ifPresent(this::powerOff);
      case PLACEHOLDER_EVICTED -> scheduler.evict();
      case ROOM_TAKEN -> scheduler.nodes().forEach(this::fill);
      case ROOM_ADDED -> addRoom(any);
      case CORDON -> any.isCordoned = true;
      case DRAIN_BETWEEN_CALLS -> scheduler.nodeOf(move.podUid()).ifPresent(it -> drain(it, move));
      case COMMAND_KILLED ->
          task.endCall(1_000 * random.oneOf(List.of(20L, 40L, 60L, 60L, 12 * 60L, 17 * 60L)));
      case OPT_IN_REMOVED -> task.withdraw();
    }
  }

  /** Another pod leaves the crowded node while no command runs. */
  private void drain(Node node, Move move) {
    task.endCall(50_000);
    node.isCordoned = true;
    scheduler.podsOn(node).stream()
        .filter(it -> it.ordinal() != move.ordinal())
        .findFirst()
        .ifPresent(it -> cluster.nodes().delete(it.name()));
  }

  /** Other workloads take the room that no pod holds. */
  private void fill(Node node) {
    long trials = scheduler.reserved().stream().filter(node::equals).count();
    node.room = scheduler.podsOn(node).size() + (int) trials;
  }

  private void powerOff(Node node) {
    List<PodRun> pods = scheduler.podsOn(node);
    node.isOff = true;
    pods.forEach(cluster.nodes()::powerOff);
    cluster.after(
        random.between(5_000, 100_000),
        () -> {
          node.isOff = false;
          pods.forEach(cluster.nodes()::powerOn);
        });
  }
}
