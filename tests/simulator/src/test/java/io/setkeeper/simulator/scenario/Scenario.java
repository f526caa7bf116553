package io.setkeeper.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mongod.Observer;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A scripted scenario in a simulated cluster. It always runs in the same way, and keeps all
 * decisions and outcomes.
 */
final class Scenario implements SidecarObserver, Observer {
  private static final long TIMEOUT = 120_000;

  private final SimulatedCluster cluster;
  private final Map<String, Decision> decisions = new HashMap<>();
  private final List<ReplicaSetConfig> written = new ArrayList<>();
  private final List<Outcome> outcomes = new ArrayList<>();
  private int initiations;
  private int forced;

  Scenario(SimulationSettings settings) {
    this.cluster = new SimulatedCluster(settings, new SeededRandom(7), Trace.silent());
    cluster.observe(this);
    cluster.mongods().observe(this);
  }

  /** Creates a cluster whose set is already whole. */
  static Scenario ofAWholeSet(SimulationSettings settings) {
    Scenario scenario = new Scenario(settings);
    scenario.untilWhole();
    return scenario;
  }

  SimulatedCluster cluster() {
    return cluster;
  }

  void pass(long millis) {
    boolean well = cluster.runUntil(cluster.timeline().now() + millis);
    assertThat(well).as("%s", cluster.violation()).isTrue();
  }

  void until(String what, BooleanSupplier holds) {
    long deadline = cluster.timeline().now() + TIMEOUT;
    while (!holds.getAsBoolean()) {
      assertThat(cluster.timeline().now()).as(what).isLessThan(deadline);
      pass(50);
    }
  }

  void untilWhole() {
    until("the set is whole", () -> cluster.lacks().isEmpty());
  }

  void scaleTo(int replicas) {
    cluster.api().order("scaled", StatefulSetEdits.scaleTo(replicas));
  }

  PodRun pod(int ordinal) {
    return cluster.nodes().pod(ordinal).orElseThrow();
  }

  SimulatedMongod mongod(int ordinal) {
    return pod(ordinal).mongod().orElseThrow();
  }

  ReplicaSetConfig config() {
    return cluster.primary().flatMap(SimulatedMongod::config).orElseThrow();
  }

  List<HostPort> hosts() {
    return config().members().stream().map(Member::host).toList();
  }

  /** Cuts two places off from each other, in both directions. */
  void cut(String one, String other) {
    cluster.network().cut(one, other);
    cluster.network().cut(other, one);
  }

  /** Returns whether the last decision of a pod's sidecar was to refuse. */
  boolean refuses(String pod) {
    return decisions.get(pod) instanceof Decision.Refuse;
  }

  /** Returns the reason of the last decision of a pod's sidecar. */
  String reason(String pod) {
    return Optional.ofNullable(decisions.get(pod)).map(d -> d.reason().toString()).orElse("");
  }

  List<ReplicaSetConfig> written() {
    return written;
  }

  List<Outcome> outcomes() {
    return outcomes;
  }

  int initiations() {
    return initiations;
  }

  int forced() {
    return forced;
  }

  @Override
  public void decided(Snapshot snapshot, Decision decision) {
    decisions.put(snapshot.self(), decision);
  }

  @Override
  public void done(Snapshot snapshot, Action action, Outcome outcome) {
    outcomes.add(outcome);
  }

  @Override
  public void initiated(SimulatedMongod mongod, ReplicaSetConfig config) {
    initiations++;
    written.add(config);
  }

  @Override
  public void configWritten(
      SimulatedMongod mongod, ReplicaSetConfig from, ReplicaSetConfig to, boolean isForced) {
    written.add(to);
    forced += isForced ? 1 : 0;
  }
}
