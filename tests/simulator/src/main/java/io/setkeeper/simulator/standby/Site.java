package io.setkeeper.simulator.standby;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.keeper.SimulatedSidecars;
import io.setkeeper.simulator.keeper.SimulationContext;
import io.setkeeper.simulator.kubernetes.ApiServer;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.Nodes;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One of two Kubernetes clusters, with its API server, StatefulSet, nodes and sidecars. */
final class Site {
  static final int MAX_REPLICAS = 4;

  private final String name;
  private final ApiServer api;
  private final SimulatedSidecars sidecars;
  private final Nodes nodes;
  private final List<SidecarObserver> observers;
  private final List<HostPort> hosts;
  private final List<String> places;
  private int apiOutages;
  private int powerOutages;

  Site(SimulationContext context, SimulationSettings settings) {
    api = context.api();
    name = statefulSet().namespace();
    observers = context.observers();
    hosts = IntStream.range(0, MAX_REPLICAS).mapToObj(it -> Names.host(name, it)).toList();
    places = IntStream.range(0, MAX_REPLICAS).mapToObj(it -> Names.place(name, it)).toList();
    sidecars = new SimulatedSidecars(context, settings.mostSkew());
    context.mongods().observe(sidecars);
    nodes =
        new Nodes(
            api,
            context.mongods(),
            context.timeline(),
            context.random().split(),
            context.trace(),
            settings.nodes(),
            sidecars);
    nodes.control(settings.ordered());
  }

  ApiServer api() {
    return api;
  }

  Nodes nodes() {
    return nodes;
  }

  SimulatedSidecars sidecars() {
    return sidecars;
  }

  void observe(SidecarObserver observer) {
    observers.add(observer);
  }

  StatefulSetView.Known statefulSet() {
    return api.state().statefulSet();
  }

  Optional<PersistedState.Initiated> record() {
    return api.state().record() instanceof PersistedState.Initiated it
        ? Optional.of(it)
        : Optional.empty();
  }

  /** The places of all pods that it can have, by ordinal. */
  List<String> places() {
    return places;
  }

  HostPort host(int ordinal) {
    return hosts.get(ordinal);
  }

  int ordinal(Member member) {
    return hosts.indexOf(member.host());
  }

  boolean includes(Member member) {
    return ordinal(member) >= 0;
  }

  List<PodRun> pods() {
    return List.copyOf(nodes.pods());
  }

  Stream<SimulatedMongod> mongods() {
    return nodes.pods().stream().flatMap(it -> it.mongod().stream());
  }

  /** Changes the annotations, unless the API server is down. */
  void annotate(String what, UnaryOperator<AnnotationSpec> change) {
    edit(what, StatefulSetEdits.annotate(change));
  }

  void scale(int replicas) {
    edit("scaled to " + replicas, StatefulSetEdits.scaleTo(replicas));
  }

  private void edit(String what, UnaryOperator<StatefulSetView.Known> change) {
    if (api.isUp() && !change.apply(statefulSet()).equals(statefulSet())) {
      api.order(name + ": " + what, change);
    }
  }

  /** Stops the API server until the result is run. Outages may overlap. */
  Runnable stopApi() {
    apiOutages++;
    api.down();
    return () -> {
      if (--apiOutages == 0) {
        api.up();
      }
    };
  }

  /** Switches all machines off until the result is run. */
  Runnable powerOff() {
    Runnable startApi = stopApi();
    powerOutages++;
    pods().forEach(nodes::powerOff);
    return () -> {
      if (--powerOutages == 0) {
        pods().forEach(nodes::powerOn);
      }
      startApi.run();
    };
  }

  @Override
  public String toString() {
    return name;
  }
}
