package io.setkeeper.simulator.fault;

import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.kubernetes.Sidecar;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.SeededRandom;

/** The faults of a single machine: it loses power, or a process on it freezes. */
final class ProcessFaults {
  private final FaultContext context;
  private final SimulatedCluster cluster;
  private final SeededRandom random;

  ProcessFaults(FaultContext context) {
    this.context = context;
    this.cluster = context.cluster();
    this.random = context.random();
  }

  void stallInformers(PodRun pod) {
    long until = cluster.timeline().now() + random.between(1_000, 40_000);
    cluster.traceFault("the informers of %s receive no updates".formatted(pod.name()));
    cluster.sidecars().in(pod.name()).ifPresent(sidecar -> sidecar.stallInformers(until));
  }

  void freeze(PodRun pod, boolean mongod, boolean sidecar) {
    freeze(pod, mongod, sidecar, 500, 30_000);
  }

  void freeze(PodRun pod, boolean mongod, boolean sidecar, long least, long most) {
    cluster.traceFault(
        "%s freezes%s"
            .formatted(pod.name(), mongod && sidecar ? "" : mongod ? ": mongod" : ": sidecar"));
    if (mongod) {
      pod.mongod().ifPresent(SimulatedMongod::freeze);
    }
    if (sidecar) {
      pod.sidecar().ifPresent(Sidecar::freeze);
    }
    context.later(
        least,
        most,
        () -> {
          cluster.traceFault(pod.name() + " continues");
          thaw(pod);
        });
  }

  void thaw(PodRun pod) {
    pod.mongod().filter(SimulatedMongod::frozen).ifPresent(SimulatedMongod::thaw);
    pod.sidecar().ifPresent(Sidecar::thaw);
  }

  void machineOff(PodRun pod) {
    cluster.nodes().powerOff(pod);
    boolean comesBack = random.happens(0.5);
    context.later(
        3_000,
        60_000,
        () -> {
          if (comesBack || !pod.lost()) {
            cluster.nodes().powerOn(pod);
          } else {
            cluster.nodes().forceDelete(pod);
          }
        });
  }
}
