package io.setkeeper.simulator.fault;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * The generator of a run's random faults. Each run draws its own kinds, so that some runs have many
 * faults of one kind, and others a few of every kind.
 */
public final class Faults implements SidecarObserver {
  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final FaultContext context;
  private final NetworkFaults network;
  private final ProcessFaults processes;
  private final UserChanges changes;
  private final DataLoss losses;
  private final List<Fault> kinds;
  private final long slowest;
  private final double inAction;

  /**
   * @param quiet the time before the first fault, in milliseconds
   */
  public Faults(SimulatedCluster cluster, SeededRandom random, long quiet) {
    this.cluster = cluster;
    this.random = random;
    this.context = new FaultContext(cluster, random);
    this.network = new NetworkFaults(context);
    this.processes = new ProcessFaults(context);
    this.losses = new DataLoss(context, network);
    this.changes = new UserChanges(context, losses::isRepaired);
    this.kinds = kinds(random);
    this.slowest = random.oneOf(List.of(5_000L, 12_000L, 30_000L));
    this.inAction = kinds.contains(Fault.SIDECAR_CRASH_IN_ACTION) ? 0.1 : 0;
    cluster.observe(this);
    cluster.after(quiet, this::next);
  }

  /** Draws the kinds of a run: about a third of them on average, and none in one run of eight. */
  private static List<Fault> kinds(SeededRandom random) {
    double share = random.oneOf(List.of(0.0, 0.1, 0.2, 0.3, 0.3, 0.4, 0.6, 1.0));
    List<Fault> chosen = new ArrayList<>();
    for (Fault fault : Fault.values()) {
      double rarity =
          fault == Fault.ALL_LOST || fault == Fault.MAJORITY_LOST || fault == Fault.SCALE_TO_ZERO
              ? 0.4
              : 1;
      if (random.happens(share * rarity)) {
        chosen.add(fault);
      }
    }
    return chosen;
  }

  /** Adds the faults that lead to empty volumes. */
  public void emptyVolumesOften() {
    kinds.addAll(List.of(Fault.WIPE, Fault.WIPE, Fault.SCALE, Fault.CLAIM_DELETED));
  }

  private void next() {
    cluster.after(
        random.between(200, slowest),
        () -> {
          if (!context.isOver() && !kinds.isEmpty()) {
            int atOnce = random.happens(0.15) ? 3 : 1;
            for (int i = 0; i < atOnce; i++) {
              begin(random.oneOf(kinds));
            }
            next();
          }
        });
  }

  /** Ends every fault. From then on, nothing disturbs the set. */
  public void end() {
    context.end();
    cluster.traceFault("the faults end");
    cluster.network().healAll();
    cluster.api().up();
    cluster.nodes().pods().forEach(processes::thaw);
    List.copyOf(cluster.nodes().pods()).forEach(cluster.nodes()::powerOn);
    losses.end();
    changes.end();
    losses.callOperator();
  }

  @Override
  public void acts(Snapshot snapshot, Action action, long readStart) {
    if (!context.isOver() && random.happens(inAction)) {
      int ordinal = Names.ordinal(snapshot.self());
      cluster.after(
          random.between(0, 30), () -> cluster.nodes().pod(ordinal).ifPresent(this::crashSidecar));
    }
  }

  private void crashSidecar(PodRun pod) {
    cluster.traceFault("the sidecar of " + pod.name() + " is killed");
    cluster.nodes().crashSidecar(pod);
  }

  private void begin(Fault fault) {
    List<PodRun> pods = List.copyOf(cluster.nodes().pods());
    if (pods.isEmpty()) {
      return;
    }
    PodRun pod = random.oneOf(pods);
    switch (fault) {
      case CRASH -> cluster.nodes().crashMongod(primaryOr(pod));
      case CRASH_SEVERAL -> some(pods).forEach(cluster.nodes()::crashMongod);
      case SIDECAR_CRASH -> crashSidecar(primaryOr(pod));
      case SIDECAR_CRASH_IN_ACTION -> {} // see acts
      case WIPE -> losses.wipe(pod);
      case PARTITION -> network.partition(pods);
      case ONE_WAY -> network.oneWay(pod.name(), random.oneOf(pods).name());
      case SLOW_NETWORK -> network.degrade();
      case API_DOWN -> network.apiDown();
      case API_CUT -> network.apiCut(pod.name());
      case STALE_CACHES -> processes.stallInformers(pod);
      case FREEZE -> processes.freeze(primaryOr(pod), true, true);
      case SIDECAR_FREEZE -> processes.freeze(primaryOr(pod), false, true);
      case MONGOD_FREEZE -> processes.freeze(primaryOr(pod), true, false);
      case RESCHEDULE -> cluster.nodes().delete(primaryOr(pod).name());
      case MACHINE_OFF -> processes.machineOff(primaryOr(pod));
      case TERMINATED_BY_NODE -> cluster.nodes().terminateByNode(primaryOr(pod));
      case ROLL_OUT -> cluster.nodes().rollOut();
      case BAD_ROLL_OUT -> changes.rollOutBadly();
      case ALL_ADDRESSES_NEW -> pods.forEach(p -> cluster.nodes().delete(p.name()));
      case SCALE -> changes.scaleAnywhere();
      case SCALE_TO_ZERO -> changes.scaleToZero();
      case SIZE -> changes.size();
      case PAUSE -> changes.pause();
      case MEMBER_ANNOTATION -> changes.annotateMember(random.oneOf(pods).ordinal());
      case BAD_ANNOTATION -> changes.badAnnotation(pod.ordinal());
      case CLAIM_DELETED -> losses.deletePvc();
      case MAJORITY_LOST -> losses.loseMajority();
      case ALL_LOST -> losses.loseEverything();
    }
  }

  /** Returns the primary's pod in half of the cases, because most rules concern the primary. */
  private PodRun primaryOr(PodRun pod) {
    return random.happens(0.5)
        ? cluster
            .primary()
            .map(SimulatedMongod::place)
            .flatMap(place -> cluster.nodes().pod(Names.ordinal(place)))
            .orElse(pod)
        : pod;
  }

  private List<PodRun> some(List<PodRun> pods) {
    double share = random.oneOf(List.of(0.3, 0.6, 1.0));
    return pods.stream().filter(p -> random.happens(share)).toList();
  }

  /** The kinds of faults and user changes that a set must survive. */
  private enum Fault {
    /** A mongod is killed (SIGKILL). */
    CRASH,
    /** Several mongods are killed at once, or all of them. */
    CRASH_SEVERAL,
    /** A sidecar is killed at any time. */
    SIDECAR_CRASH,
    /** A sidecar is killed right before, during or after one of its actions. */
    SIDECAR_CRASH_IN_ACTION,
    /** A mongod's volume is emptied, within the limit that AcknowledgedWrites describes. */
    WIPE,
    /** A partition splits the pods into two groups that can't reach each other. */
    PARTITION,
    /** No message gets from one pod to another. The opposite direction works. */
    ONE_WAY,
    /** Messages are slow, and some are lost. */
    SLOW_NETWORK,
    /** The API server is down. */
    API_DOWN,
    /** A pod can't reach the API server, or the API server can't reach the pod. */
    API_CUT,
    /** A sidecar's informers receive no updates. */
    STALE_CACHES,
    /** The mongod and the sidecar of a pod freeze. Later they continue with what they knew. */
    FREEZE,
    /** A sidecar freezes. */
    SIDECAR_FREEZE,
    /** A mongod freezes. */
    MONGOD_FREEZE,
    /** A pod is deleted, and comes back under another IP. */
    RESCHEDULE,
    /** A pod's machine loses power. It comes back, or a user force-deletes the pod. */
    MACHINE_OFF,
    /** A pod's node shuts down or evicts the pod. The pod terminates although nobody deleted it. */
    TERMINATED_BY_NODE,
    /** A rollout replaces every pod, one by one. */
    ROLL_OUT,
    /**
     * A rollout with a mistake: the other mongods reject the new ones. Later, a user reverts it.
     */
    BAD_ROLL_OUT,
    /** Every pod comes back under a new IP at the same time. */
    ALL_ADDRESSES_NEW,
    /** The StatefulSet is scaled, up or down. */
    SCALE,
    /** The StatefulSet is scaled to 0, and back. */
    SCALE_TO_ZERO,
    /** An annotation sets the wanted number of members. */
    SIZE,
    /** The set is paused, and later unpaused. */
    PAUSE,
    /** An annotation changes the settings of a member. */
    MEMBER_ANNOTATION,
    /** A user writes an invalid annotation, and later removes it. */
    BAD_ANNOTATION,
    /** An unused PVC is deleted: its pod was scaled down and its member was removed. */
    CLAIM_DELETED,
    /** A majority is lost. It comes back only after a user has ordered the recovery. */
    MAJORITY_LOST,
    /** Every volume is lost, and a user orders a fresh start. */
    ALL_LOST
  }
}
