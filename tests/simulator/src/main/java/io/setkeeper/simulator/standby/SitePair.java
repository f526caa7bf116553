package io.setkeeper.simulator.standby;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.cluster.WritingClient;
import io.setkeeper.simulator.keeper.SimulationContext;
import io.setkeeper.simulator.kubernetes.ApiServer;
import io.setkeeper.simulator.kubernetes.ClusterState;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.mark.Marks;
import io.setkeeper.simulator.mongod.Mongods;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.mongod.SimulatedUsers;
import io.setkeeper.simulator.time.Network;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.time.VirtualTime;
import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Two sites whose mongods share a network. Their pods have the same names. */
final class SitePair {
  private static final long POLL = 250;

  private final VirtualTime timeline = new VirtualTime();
  private final Marks marks = new Marks();
  private final Map<List<String>, Integer> cuts = new HashMap<>();
  private final Trace trace;
  private final Network network;
  private final Mongods mongods;
  private final Site east;
  private final Site west;
  private Optional<Violation> violation = Optional.empty();

  /** Creates both StatefulSets. The second one has no replicas yet. */
  SitePair(SimulationSettings settings, SeededRandom random, Trace trace) {
    this.trace = trace;
    network = new Network(timeline, random.split());
    mongods = new Mongods(timeline, network, random.split(), trace, settings.timing());
    mongods.setDefaultWriteConcern();
    east = create("east", settings, random.split());
    west = create("west", settings.replicas(0), random.split());
    new WritingClient(() -> running().toList(), timeline, random.split());
  }

  private Site create(String name, SimulationSettings settings, SeededRandom random) {
    ClusterState state =
        new ClusterState(
            new StatefulSetView.Known(
                name, Names.SET, settings.replicas(), 0, false, true, settings.annotations()),
            List.of(),
            List.of(),
            new PersistedState.None(),
            new LeaseView.Free());
    return new Site(
        new SimulationContext(
            timeline,
            network,
            random,
            mongods,
            new ApiServer(timeline, trace, state),
            new SimulatedUsers(),
            trace,
            Policy.of(Names.SET),
            settings.mutation(),
            new ArrayList<>()),
        settings);
  }

  /** The site that is active first. */
  Site east() {
    return east;
  }

  Site west() {
    return west;
  }

  List<Site> sites() {
    return List.of(east, west);
  }

  Site other(Site site) {
    return site.equals(east) ? west : east;
  }

  Site siteOf(Member member) {
    return east.includes(member) ? east : west;
  }

  Site siteOf(SimulatedMongod mongod) {
    return east.places().contains(mongod.place()) ? east : west;
  }

  /** The site that the tags call active or, without them, the one that votes. */
  Site activeIn(ReplicaSetConfig config) {
    return siteOf(
        config.members().stream()
            .filter(SiteRole.ACTIVE::includes)
            .findFirst()
            .orElseGet(() -> config.voters().getFirst()));
  }

  Network network() {
    return network;
  }

  Mongods mongods() {
    return mongods;
  }

  Marks marks() {
    return marks;
  }

  long now() {
    return timeline.now();
  }

  void after(long millis, Runnable what) {
    timeline.after(millis, what);
  }

  Stream<SimulatedMongod> running() {
    return Stream.concat(east.mongods(), west.mongods());
  }

  Optional<SimulatedMongod> mongod(Member member) {
    return mongods.resolve(member.host()).flatMap(mongods::at);
  }

  /** The writable primary with the highest term. */
  Optional<SimulatedMongod> primary() {
    return running()
        .filter(SimulatedMongod::writable)
        .max(Comparator.comparingLong(SimulatedMongod::term));
  }

  Optional<ReplicaSetConfig> config() {
    return primary().flatMap(SimulatedMongod::config);
  }

  /** Cuts one direction until the result is run. Cuts may overlap. */
  Runnable cut(List<String> from, List<String> to) {
    count(from, to, 1);
    return () -> count(from, to, -1);
  }

  /** Cuts both directions until the result is run. */
  Runnable partition(List<String> one, List<String> other) {
    List<Runnable> ends = List.of(cut(one, other), cut(other, one));
    return () -> ends.forEach(Runnable::run);
  }

  private void count(List<String> senders, List<String> receivers, int change) {
    traceFault("the cut from " + senders + " to " + receivers + (change > 0 ? " begins" : " ends"));
    for (String from : senders) {
      for (String to : receivers) {
        if (cuts.merge(List.of(from, to), change, Integer::sum) > 0) {
          network.cut(from, to);
        } else {
          network.heal(from, to);
        }
      }
    }
  }

  void traceFault(String what) {
    trace.add(now(), "cluster", Trace.Kind.FAULT, what);
  }

  Optional<Violation> violation() {
    return violation;
  }

  void violates(String invariant, String what) {
    violates(new Violation(invariant, what));
  }

  /** Keeps the first violation. Time stands still from then on. */
  void violates(Violation found) {
    if (violation.isEmpty()) {
      violation = Optional.of(found);
      trace.add(now(), "cluster", Trace.Kind.VIOLATION, found.toString());
    }
  }

  /** Lets virtual time pass. */
  void pass(long millis) {
    long end = now() + millis;
    while (violation.isEmpty() && timeline.step(end)) {
      // Each step runs one event.
    }
  }

  /** Runs until a condition holds, and returns whether that has happened in time. */
  boolean await(long millis, BooleanSupplier condition) {
    long end = now() + millis;
    while (violation.isEmpty() && now() < end) {
      if (condition.getAsBoolean()) {
        return true;
      }
      pass(POLL);
    }
    return violation.isEmpty() && millis > 0 && condition.getAsBoolean();
  }
}
