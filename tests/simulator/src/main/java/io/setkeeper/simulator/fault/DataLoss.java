package io.setkeeper.simulator.fault;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mongod.Entry;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.mongod.Volume;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The faults that destroy data. A single volume is emptied only within the limit that {@link
 * io.setkeeper.simulator.invariant.AcknowledgedWrites} describes. Losses beyond that limit do not
 * count as violations, and a user's order repairs the set.
 */
final class DataLoss {
  private final FaultContext context;
  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final Operator operator;
  private final NetworkFaults network;
  private final List<Integer> withoutNode = new ArrayList<>();
  private boolean repairing;
  private boolean disksRemain;

  DataLoss(FaultContext context, NetworkFaults network) {
    this.context = context;
    this.network = network;
    this.cluster = context.cluster();
    this.random = context.random();
    this.operator = new Operator(cluster, withoutNode::contains);
  }

  /** Starts the simulated operator, who helps when the set can't recover by itself. */
  void callOperator() {
    operator.call();
  }

  /** Returns whether the last loss is repaired. Until then, users don't scale the set. */
  boolean isRepaired() {
    if (repairing && withoutNode.isEmpty() && cluster.lacks().isEmpty()) {
      repairing = false;
    }
    return !repairing;
  }

  /** Empties a pod's volume if MongoDB can survive the loss. */
  void wipe(PodRun pod) {
    if (isBearable(pod)) {
      cluster.wipe(pod);
    }
  }

  /**
   * Every voter must have each acknowledged write. It must also have what is in the volume that is
   * lost: the primary may have heard that this member has a write, and be about to acknowledge it.
   */
  private boolean isBearable(PodRun pod) {
    Optional<ReplicaSetConfig> config = cluster.primary().flatMap(SimulatedMongod::config);
    if (config.isEmpty() || cluster.lacks().isPresent()) {
      return false;
    }
    List<Member> voters = config.get().voters();
    boolean everywhere =
        voters.stream()
                .flatMap(v -> volume(v).stream())
                .filter(volume -> cluster.holdsEverything(volume.oplog()))
                .filter(volume -> volume.oplog().holds(pod.volume().oplog()))
                .count()
            == voters.size();
    boolean noOlderConfig =
        cluster.volumes().stream()
            .flatMap(v -> v.config().stream())
            .allMatch(c -> c.version().equals(config.get().version()));
    return everywhere && noOlderConfig && voters.size() > 1 && pod.mongod().isPresent();
  }

  private Optional<Volume> volume(Member member) {
    OptionalInt ordinal = cluster.statefulSet().ordinalOf(member.host());
    return ordinal.isPresent()
        ? cluster.nodes().volume(ordinal.getAsInt())
        : cluster.source().volume(member);
  }

  /**
   * Deletes an unused PVC, as a user does to clean up: its pod is gone and its member was removed.
   */
  void deletePvc() {
    Optional<ReplicaSetConfig> config = cluster.primary().flatMap(SimulatedMongod::config);
    if (config.isEmpty() || cluster.lacks().isPresent()) {
      return;
    }
    for (var pvc : cluster.api().state().pvcs()) {
      boolean free =
          cluster.nodes().pod(pvc.ordinal()).isEmpty()
              && cluster.api().state().pod(Names.pod(pvc.ordinal())).isEmpty()
              && config.get().member(Names.host(pvc.ordinal())).isEmpty()
              && !cluster.statefulSet().wants(pvc.ordinal());
      if (free) {
        cluster.traceFault("claim %s is deleted".formatted(pvc.name()));
        cluster.nodes().deletePvc(pvc.ordinal());
        cluster.emptied(Names.pod(pvc.ordinal()));
        return;
      }
    }
  }

  /**
   * Loses the machines of a majority. For a while, there are no other machines. Users believe that
   * the loss is permanent, and in half of the cases they are wrong: the volumes come back, without
   * a connection to the members that continued.
   */
  void loseMajority() {
    Optional<ReplicaSetConfig> config = cluster.primary().flatMap(SimulatedMongod::config);
    if (hasSource() || !isRepaired() || config.isEmpty() || cluster.lacks().isPresent()) {
      return;
    }
    List<Member> withData =
        config.get().voters().stream().filter(member -> !member.arbiterOnly()).toList();
    List<PodRun> voters =
        new ArrayList<>(
            cluster.nodes().pods().stream()
                .filter(p -> withData.stream().anyMatch(m -> isHost(m, p)))
                .toList());
    int majority = config.get().majority();
    if (voters.size() <= majority || voters.size() < withData.size()) {
      return; // a data-bearing voter must survive
    }
    for (int i = 0; i < majority; i++) {
      PodRun pod = random.oneOf(voters);
      voters.remove(pod);
      withoutNode.add(pod.ordinal());
    }
    disksRemain = random.happens(0.5);
    cluster.traceFault(
        "the machines of %s are lost%s"
            .formatted(withoutNode, disksRemain ? ", for a while" : " for good"));
    for (int ordinal : withoutNode) {
      cluster.nodes().refuseNode(ordinal);
      cluster.nodes().pod(ordinal).ifPresent(this::destroy);
    }
    if (cluster.nodes().volumes().stream().allMatch(volume -> volume.oplog() == Entry.NONE)) {
      cluster.forgiveLosses(); // the survivors were emptied before, and had not synced again
    }
    repairing = true;
    operator.call();
    cluster.after(random.between(40_000, 70_000), this::giveNodes);
  }

  private static boolean isHost(Member member, PodRun pod) {
    return member.host().equals(Names.host(pod.ordinal()));
  }

  private void destroy(PodRun pod) {
    cluster.nodes().powerOff(pod);
    if (!disksRemain) {
      pod.volume().wipe();
      cluster.emptied(pod.name());
    }
    cluster.nodes().forceDelete(pod);
  }

  private void giveNodes() {
    if (disksRemain && !context.isOver() && !withoutNode.isEmpty()) {
      separateTheLost();
    }
    if (!disksRemain && !withoutNode.isEmpty() && cluster.primary().isEmpty()) {
      // No recovery was ordered in time. A majority comes back empty under its old names, votes,
      // and may elect a member that lacks a write. No replica set can survive that.
      cluster.forgiveLosses();
    }
    withoutNode.forEach(cluster.nodes()::giveNode);
    withoutNode.clear();
  }

  /** Cuts the lost pods off from the others, for longer than an election takes. */
  private void separateTheLost() {
    List<String> lost = withoutNode.stream().map(Names::pod).toList();
    List<String> others =
        cluster.nodes().pods().stream()
            .map(PodRun::name)
            .filter(pod -> !lost.contains(pod))
            .toList();
    network.separate(lost, others, 15_000, 40_000);
  }

  /** Empties every volume, so that nothing of the set is left. */
  void loseEverything() {
    if (hasSource() || cluster.primary().isEmpty() || !isRepaired()) {
      return;
    }
    cluster.traceFault("every volume is lost");
    cluster.wipeAll();
    repairing = true;
    cluster.forgiveLosses();
    operator.call();
  }

  /** No sidecar can fence the members of a source, so forced recoveries are left out beside one. */
  private boolean hasSource() {
    return !cluster.source().volumes().stream().allMatch(Volume::isEmpty);
  }

  void end() {
    giveNodes();
  }
}
