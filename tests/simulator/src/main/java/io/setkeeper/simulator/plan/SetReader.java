package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StuckPod;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.ClusterState;
import io.setkeeper.simulator.kubernetes.Nodes;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mongod.Entry;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The reader of a simulated set. It returns what an operation reads of a real one. */
record SetReader(SimulatedCluster cluster) {
  SetState read() {
    return new SetState(rollOut(), versions(), obstacle(), stuck());
  }

  private Optional<SetState.RollOut> rollOut() {
    if (!nodes().arePodsChanging()) {
      return Optional.empty();
    }
    Optional<String> halted =
        unready().stream().filter(this::neverGetsReady).findFirst().map(PodRun::name);
    return Optional.of(new SetState.RollOut(0, nodes().pods().size(), halted));
  }

  private Optional<Compatibility> versions() {
    return cluster
        .primary()
        .map(SimulatedMongod::ask)
        .flatMap(said -> said instanceof Mongod.InSet in ? in.compatibility() : Optional.empty());
  }

  private Optional<String> obstacle() {
    return nodes().areAllReady() ? cluster.lacks() : Optional.of("a pod is not ready");
  }

  private Optional<StuckPod> stuck() {
    List<PodRun> unready = unready();
    if (unready.size() != 1) {
      return Optional.empty();
    }
    PodRun pod = unready.getFirst();
    boolean failing = neverGetsReady(pod) || pod.mongod().isEmpty();
    return Optional.of(
        new StuckPod(pod.name(), nodes().templateOf(pod), pod.terminating(), failing));
  }

  private List<PodRun> unready() {
    return nodes().pods().stream().filter(pod -> pod.terminating() || !pod.ready()).toList();
  }

  private boolean neverGetsReady(PodRun pod) {
    return nodes().isBad(pod) || !opens(pod.release(), pod);
  }

  /** Whether a release opens a pod's data, and that of the primary. */
  boolean opens(MongoVersion release, PodRun pod) {
    return Stream.concat(
            Stream.of(pod.volume()), cluster.primary().map(SimulatedMongod::volume).stream())
        .map(volume -> volume.oplog())
        .map(Entry::features)
        .allMatch(release::opens);
  }

  private Nodes nodes() {
    return cluster.nodes();
  }

  /** As the command does, it takes the first writable member for the primary. */
  Snapshot snapshot() {
    Map<String, Mongod> answers = new HashMap<>();
    String self = "";
    for (PodRun pod : cluster.nodes().pods()) {
      Optional<SimulatedMongod> mongod = pod.mongod().filter(it -> !it.frozen());
      mongod.ifPresent(it -> answers.put(pod.name(), it.ask()));
      if (self.isEmpty() && mongod.filter(SimulatedMongod::writable).isPresent()) {
        self = pod.name();
      }
    }
    ClusterState api = cluster.api().state();
    return new Snapshot(
        self, api.statefulSet(), api.pods(), api.pvcs(), api.record(), api.lease(), answers);
  }
}
