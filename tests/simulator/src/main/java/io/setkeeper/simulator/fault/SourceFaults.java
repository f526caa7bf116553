package io.setkeeper.simulator.fault;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.cluster.SourceSet;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mark.MigrationMarks;
import io.setkeeper.simulator.mongod.Observer;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.List;
import java.util.function.Consumer;

/**
 * The faults of a migration. Members of the source fail at any time, and its last primary also
 * right after a sidecar's action, so that short phases are hit too.
 */
public final class SourceFaults implements SidecarObserver, Observer {
  private final SimulatedCluster cluster;
  private final SourceSet source;
  private final SeededRandom random;
  private final FaultContext context;
  private final NetworkFaults network;
  private final double inAction;
  private final long slowest;
  private String lastPrimary;

  /** Starts the faults. */
  public SourceFaults(SimulatedCluster cluster, SeededRandom random) {
    this.cluster = cluster;
    this.source = cluster.source();
    this.random = random;
    this.context = new FaultContext(cluster, random);
    this.network = new NetworkFaults(context);
    this.inAction = random.oneOf(List.of(0.02, 0.1, 0.2));
    this.slowest = random.oneOf(List.of(15_000L, 40_000L, 200_000L));
    this.lastPrimary = source.places().getFirst();
    cluster.observe(this);
    cluster.mongods().observe(this);
    context.later(1, slowest, this::next);
    if (random.happens(0.4)) {
      context.later(1, 15_000, this::rebuild);
    }
    if (random.happens(0.2)) {
      context.later(1, 40_000, this::loseAnnotations);
    }
  }

  /** Ends the faults of the source's machines. {@link Faults#end} heals the network. */
  public void end() {
    context.end();
    source.places().forEach(this::repair);
  }

  @Override
  public void becamePrimary(SimulatedMongod mongod, long term) {
    if (source.places().contains(mongod.place())) {
      lastPrimary = mongod.place();
    }
  }

  @Override
  public void acts(Snapshot snapshot, Action action, long readStart) {
    boolean isLastStep =
        cluster.phase().filter(it -> it == Join.Phase.FINISH || it == Join.Phase.LEAVE).isPresent();
    if (random.happens(isLastStep ? 0.6 : inAction)) {
      context.later(0, 30, () -> die(lastPrimary));
    }
  }

  private void next() {
    String place = random.happens(0.5) ? lastPrimary : random.oneOf(source.places());
    List<String> pods = cluster.nodes().pods().stream().map(PodRun::name).toList();
    random
        .<Runnable>oneOf(
            List.of(
                () -> die(place),
                () -> disturb(place, " freezes", SimulatedMongod::freeze),
                () -> disturb(place, " shuts down", SimulatedMongod::terminate),
                () -> network.separate(source.places(), pods, 2_000, 40_000),
                () -> pods.forEach(pod -> network.oneWay(pod, place)),
                () -> pods.forEach(pod -> network.oneWay(place, pod))))
        .run();
    context.later(200, slowest, this::next);
  }

  private void die(String place) {
    if (cluster.mongods().at(place).isEmpty()) {
      return;
    }
    if (place.equals(lastPrimary)) {
      cluster.phase().map(MigrationMarks::primaryDies).ifPresent(cluster.marks()::reached);
    }
    if (random.happens(0.5)) {
      source.kill(place);
    } else {
      source.powerOff(place);
    }
    cluster.sidecars().mongodEnded(place);
    context.later(500, 25_000, () -> repair(place));
  }

  private void disturb(String place, String what, Consumer<SimulatedMongod> how) {
    cluster.traceFault(place + what);
    cluster.mongods().at(place).filter(it -> !it.frozen()).ifPresent(how);
    context.later(500, 25_000, () -> repair(place));
  }

  private void repair(String place) {
    cluster
        .mongods()
        .at(place)
        .filter(SimulatedMongod::frozen)
        .ifPresent(mongod -> {
          cluster.traceFault(place + " continues");
          mongod.thaw();
        });
    source.start(place);
    if (cluster.mongods().at(place).filter(SimulatedMongod::isTerminating).isPresent()) {
      cluster.after(1_000, () -> repair(place));
    }
  }

  /** Creates the namespace again from its manifests, while the source does not depend on it. */
  private void rebuild() {
    if (cluster.api().isUp()
        && cluster.statefulSet().annotations().joins()
        && !cluster.api().wasRequested(Join.Phase::takesOver)) {
      cluster.traceFault("the pods' volumes and the state ConfigMap are lost");
      cluster.wipeAll();
      cluster.nodes().pods().forEach(cluster.nodes()::crashSidecar);
      cluster.deleteRecord();
      cluster.marks().reached(MigrationMarks.REBUILT);
    }
  }

  /** Replaces the StatefulSet by one without the annotations, once the migration is recorded. */
  private void loseAnnotations() {
    if (cluster.phase().isPresent()) {
      cluster.annotate(
          "the annotations of the migration are lost", it -> it.withJoin(Join.Request.NONE));
    }
  }
}
