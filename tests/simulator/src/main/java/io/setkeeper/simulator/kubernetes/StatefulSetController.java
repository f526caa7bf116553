package io.setkeeper.simulator.kubernetes;

import io.setkeeper.core.plan.StuckPod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.time.VirtualTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The simulated StatefulSet controller, modelled on pkg/controller/statefulset of Kubernetes. With
 * OrderedReady, each pod must be Ready before the next is created. Surplus pods terminate one by
 * one from the highest, and only while all wanted pods are Ready. With Parallel, no pod waits for
 * another. After that, a rolling update replaces pods, also from the highest.
 */
final class StatefulSetController {
  private final ApiServer api;
  private final Nodes nodes;
  private final VirtualTime timeline;
  private final SeededRandom random;
  private final boolean ordered;
  private boolean due;
  private Status status = new Status(0, 0, 0);

  private record Status(int replicas, int readyReplicas, int updatedReplicas) {}

  StatefulSetController(
      ApiServer api, Nodes nodes, VirtualTime timeline, SeededRandom random, boolean ordered) {
    this.api = api;
    this.nodes = nodes;
    this.timeline = timeline;
    this.random = random;
    this.ordered = ordered;
    api.watch(this::wake);
    wake();
  }

  private void wake() {
    if (!due) {
      due = true;
      timeline.after(random.between(10, 300), this::reconcile);
    }
  }

  private void reconcile() {
    due = false;
    StatefulSetView.Known set = api.state().statefulSet();
    if (api.isUp() && !set.deleting() && replicate(set) && condemn(set)) {
      roll(set);
    }
    if (api.isUp()) {
      writeStatus();
    }
  }

  private void writeStatus() {
    int ready = 0;
    int updated = 0;
    for (PodRun pod : nodes.pods()) {
      ready += pod.ready() ? 1 : 0;
      updated += !pod.terminating() && nodes.templateOf(pod) == StuckPod.Template.PRESENT ? 1 : 0;
    }
    Status now = new Status(nodes.pods().size(), ready, updated);
    if (!now.equals(status)) {
      status = now;
      api.touchStatefulSet();
    }
  }

  private boolean replicate(StatefulSetView.Known set) {
    boolean all = true;
    for (int i = set.firstOrdinal(); i < set.firstOrdinal() + set.replicas(); i++) {
      Optional<Pod> pod = api.state().pod(Names.pod(i));
      if (pod.isEmpty()) {
        nodes.create(i);
      }
      if (!isReady(pod)) {
        all = false;
        if (ordered) {
          return false;
        }
      }
    }
    return all || !ordered;
  }

  private boolean isReady(Optional<Pod> pod) {
    return pod.filter(p -> !p.terminating() && nodes.isReady(p.name())).isPresent();
  }

  private boolean condemn(StatefulSetView.Known set) {
    int end = set.firstOrdinal() + set.replicas();
    List<Pod> condemned =
        api.state().pods().stream()
            .filter(p -> p.ordinal() < set.firstOrdinal() || p.ordinal() >= end)
            .sorted(Comparator.comparingInt(Pod::ordinal).reversed())
            .toList();
    for (Pod pod : condemned) {
      if (!pod.terminating()) {
        nodes.delete(pod.name());
      }
      if (ordered) {
        return false;
      }
    }
    return condemned.isEmpty();
  }

  /**
   * Replaces the highest pod with an older template, ready or not, if all pods above it are Ready.
   * With OrderedReady, a pod that is not ready has already ended the pass.
   */
  private void roll(StatefulSetView.Known set) {
    for (int i = set.firstOrdinal() + set.replicas() - 1; i >= set.firstOrdinal(); i--) {
      Optional<Pod> pod = api.state().pod(Names.pod(i));
      if (pod.filter(it -> !it.terminating()).isPresent() && nodes.isOutdated(Names.pod(i))) {
        nodes.replace(Names.pod(i));
        return;
      }
      if (!isReady(pod)) {
        return;
      }
    }
    nodes.rollOutEnded();
  }
}
