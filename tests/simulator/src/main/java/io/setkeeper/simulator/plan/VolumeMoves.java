package io.setkeeper.simulator.plan;

import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodEvents;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mark.ExpectedMarks;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The steps that move members onto new volumes, and how far each member has come. As in Kubernetes,
 * a deleted PVC keeps its volume until its pod has ended.
 */
final class VolumeMoves implements PodEvents {
  private final SimulatedCluster cluster;
  private final Map<Integer, MemberSpec> formerSettings = new HashMap<>();
  private final Set<Integer> deleted = new HashSet<>();
  private final Set<Integer> renewed = new HashSet<>();

  VolumeMoves(SimulatedCluster cluster) {
    this.cluster = cluster;
    cluster.nodes().observe(this);
  }

  /** The ordinals whose votes are taken. */
  Set<Integer> held() {
    return formerSettings.keySet();
  }

  boolean isDeleted(int ordinal) {
    return deleted.contains(ordinal);
  }

  boolean isRenewed(int ordinal) {
    return renewed.contains(ordinal);
  }

  void takeVote(int ordinal) {
    MemberSpec former = cluster.statefulSet().annotations().member(ordinal);
    formerSettings.put(ordinal, former);
    annotate(
        ordinal,
        new MemberSpec(
            OptionalInt.of(0),
            OptionalDouble.empty(),
            former.hidden(),
            former.delaySecs(),
            former.arbiter(),
            former.tags()));
  }

  /** Deletes a PVC and its pod. */
  void delete(int ordinal) {
    cluster.deletesVolumeOf(Names.pod(ordinal));
    deleted.add(ordinal);
    cluster.nodes().delete(Names.pod(ordinal));
    if (cluster.nodes().pod(ordinal).isEmpty()) {
      release(ordinal);
    }
  }

  void returnVote(int ordinal) {
    Optional.ofNullable(formerSettings.remove(ordinal))
        .ifPresent(former -> annotate(ordinal, former));
  }

  /** Gives the votes back. A set that was scaled down meanwhile may need them. */
  void returnVotes() {
    formerSettings.forEach(this::annotate);
    formerSettings.clear();
  }

  @Override
  public void ended(PodRun pod) {
    release(pod.ordinal());
  }

  private void release(int ordinal) {
    if (deleted.remove(ordinal)) {
      cluster.nodes().volume(ordinal).ifPresent(volume -> volume.wipe());
      cluster.emptied(Names.pod(ordinal));
      renewed.add(ordinal);
      cluster.marks().reached(ExpectedMarks.VOLUME_RENEWED);
    }
  }

  private void annotate(int ordinal, MemberSpec settings) {
    cluster.annotate(
        "settings of %s: %s".formatted(Names.pod(ordinal), settings),
        StatefulSetEdits.member(ordinal, settings));
  }
}
