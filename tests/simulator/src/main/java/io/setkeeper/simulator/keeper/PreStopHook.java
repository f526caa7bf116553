package io.setkeeper.simulator.keeper;

import io.setkeeper.core.loop.PreStopWait;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.reconcile.PreStopCheck;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.kubernetes.Names;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The preStop hook of a sidecar's pod. It asks repeatedly until mongod may shut down. */
final class PreStopHook {
  private final SimulationContext context;
  private final String place;
  private final String self;
  private Optional<PreStopWait> wait = Optional.empty();
  private Optional<PreStopWait.Seen> seen = Optional.empty();

  PreStopHook(SimulationContext context, String place) {
    this.context = context;
    this.place = place;
    this.self = Names.podAt(place);
  }

  void taken(Reconciliation step, Instant readStart) {
    seen = Optional.of(new PreStopWait.Seen(step, readStart));
  }

  /** Returns whether the hook has asked. */
  boolean isAsked() {
    return wait.isPresent();
  }

  /** Returns the pods. Once the hook has asked, the sidecar's own pod is marked as terminating. */
  List<Pod> in(List<Pod> pods) {
    return wait.map(it -> it.in(pods)).orElse(pods);
  }

  /** Returns whether this pod's mongod may shut down now. */
  boolean mayStopMongod() {
    Instant now = context.timeline().instant();
    PreStopWait first = wait.orElseGet(() -> new PreStopWait(self, now, grace()));
    wait = Optional.of(first);
    boolean open = first.answer(seen, now, PreStopCheck::answer) instanceof PreStopCheck.Open;
    if (open && now.isBefore(first.end())) {
      seen.map(it -> it.step().snapshot())
          .filter(it ->
              it.record() instanceof PersistedState.Initiated r && r.departures().contains(self))
          .ifPresent(it -> context.observers().forEach(o -> o.allowsShutdown(it)));
    }
    return open;
  }

  /**
   * Returns the grace period of the pod, as the production sidecar determines it (module keeper,
   * PodTermination).
   */
  private Duration grace() {
    Optional<Duration> known =
        context.reachesApi(place)
            ? context.api().state().pod(self).flatMap(Pod::grace)
            : seen.map(it -> it.step().snapshot()).flatMap(Snapshot::selfPod).flatMap(Pod::grace);
    return known.orElse(PreStopCheck.GRACE_BY_KUBELET);
  }
}
