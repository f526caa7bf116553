package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.e2e.history.Schedule.Outage;
import io.setkeeper.e2e.history.Schedule.Round;
import io.setkeeper.fixture.TestSet;
import java.util.List;

/** The faults of a schedule, done to a set of three on the {@link Nodes}. */
final class Faults {
  private final Nodes nodes;
  private final TestSet set;
  private final Recording recording;
  private int replicas = 3;

  Faults(Nodes nodes, TestSet set, Recording recording) {
    this.nodes = nodes;
    this.set = set;
    this.recording = recording;
  }

  /**
   * Plays a round, and waits until the set is whole and takes writes. The victims are chosen first,
   * because a port-forward to a node that is cut off hangs.
   */
  void run(Round round) throws InterruptedException {
    String primary = set.primary();
    String primarysNode = nodes.nodeOf(set.pod(primary));
    String node = round.hitsPrimary() ? primarysNode : other(nodes.names(), primarysNode, round);
    List<String> pods = set.pods().stream().map(pod -> pod.getMetadata().getName()).toList();

    begin(round.outage(), node, primary);
    Thread.sleep(round.before());
    switch (round.change()) {
      case DELETE_PRIMARY -> delete(primary);
      case DELETE_SECONDARY -> delete(other(pods, primary, round));
      case SCALE -> scale(replicas == 3 ? 5 : 3);
    }
    Thread.sleep(round.after());
    end(round.outage(), node);

    TestSet.patiently(replicas + " pods that stay").until(set::pods, this::areSettled);
    set.awaitWhole(replicas, replicas);
    set.awaitReady(replicas);
    recording.awaitWrites();
  }

  private static String other(List<String> names, String unwanted, Round round) {
    List<String> others = names.stream().filter(name -> !name.equals(unwanted)).toList();
    return others.get(round.pick() % others.size());
  }

  private void begin(Outage outage, String node, String primary) {
    List<String> victims =
        set.pods().stream()
            .filter(pod -> node.equals(pod.getSpec().getNodeName()))
            .map(pod -> pod.getMetadata().getName())
            .toList();
    switch (outage) {
      case SWITCHED_OFF -> nodes.switchOff(node);
      case CUT_FROM_ALL -> nodes.cut(node, Nodes.Cut.ALL);
      case CUT_FROM_NODES -> nodes.cut(node, Nodes.Cut.NODES);
      case CUT_FROM_API_SERVER -> nodes.cut(node, Nodes.Cut.API_SERVER);
      case CUT_OUTGOING -> nodes.cut(node, Nodes.Cut.OUTGOING);
      case CUT_INCOMING -> nodes.cut(node, Nodes.Cut.INCOMING);
      case NONE -> {
        return;
      }
    }
    recording.fault("%s: %s with %s; the primary was %s".formatted(outage, node, victims, primary));
  }

  private void end(Outage outage, String node) {
    if (outage == Outage.SWITCHED_OFF) {
      nodes.switchOn(node);
      recording.repair(node + " is on");
    } else if (outage != Outage.NONE) {
      nodes.heal(node);
      recording.repair(node + " is connected");
    }
  }

  private void delete(String pod) {
    set.delete(pod);
    recording.fault(pod + " is deleted");
  }

  private void scale(int wanted) {
    replicas = wanted;
    set.scale(wanted);
    recording.fault("the set is scaled to " + wanted);
  }

  private boolean areSettled(List<Pod> pods) {
    return pods.size() == replicas && pods.stream().noneMatch(Pod::isMarkedForDeletion);
  }
}
