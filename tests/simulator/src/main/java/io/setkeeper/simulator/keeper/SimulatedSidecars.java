package io.setkeeper.simulator.keeper;

import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.kubernetes.Sidecar;
import io.setkeeper.simulator.mongod.Observer;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The sidecars of a run. This class starts them in their pods, and wakes them as the driver's
 * events do in production.
 */
public final class SimulatedSidecars implements Observer, Sidecar.Starter {
  /**
   * The longest time in milliseconds until a mongod learns from heartbeats what happened to
   * another.
   */
  private static final long HEARTBEAT = 2_000;

  private final SimulationContext context;
  private final long mostSkew;
  private final List<SimulatedSidecar> running = new ArrayList<>();

  /**
   * @param mostSkew the largest error of a sidecar's clock, in milliseconds
   */
  public SimulatedSidecars(SimulationContext context, long mostSkew) {
    this.context = context;
    this.mostSkew = mostSkew;
  }

  @Override
  public Sidecar start(PodRun pod, Runnable failProbe) {
    SimulatedSidecar sidecar =
        new SimulatedSidecar(
            context, pod.place(), context.random().between(-mostSkew, mostSkew), failProbe);
    running.removeIf(SimulatedSidecar::dead);
    running.add(sidecar);
    return sidecar;
  }

  /** Returns the sidecar that runs in a pod. */
  public Optional<SimulatedSidecar> in(String pod) {
    return running.stream().filter(k -> k.pod().equals(pod) && !k.dead()).findFirst();
  }

  @Override
  public void mongodEnded(String place) {
    context.timeline().after(1, () -> wakeConnectedTo(place));
  }

  @Override
  public void stateChanged(SimulatedMongod mongod, MemberState from, MemberState to) {
    if (from == MemberState.PRIMARY || to == MemberState.PRIMARY) {
      for (SimulatedSidecar sidecar : running) {
        context.timeline().after(context.random().between(1, HEARTBEAT), sidecar::wake);
      }
    }
    context.timeline().after(1, () -> wakeConnectedTo(mongod.place()));
  }

  @Override
  public void configInstalled(SimulatedMongod mongod, ReplicaSetConfig config) {
    context.timeline().after(1, () -> wakeConnectedTo(mongod.place()));
  }

  @Override
  public void becameWritable(SimulatedMongod mongod, long term) {
    context.timeline().after(1, () -> wakeConnectedTo(mongod.place()));
  }

  private void wakeConnectedTo(String place) {
    for (SimulatedSidecar sidecar : running) {
      if (sidecar.isConnectedTo(place)) {
        sidecar.wake();
      }
    }
  }
}
