package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.Resize;
import io.setkeeper.core.plan.ResizeState;
import io.setkeeper.core.plan.ResizeStep;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodEvents;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mark.ExpectedMarks;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.run.SimulatedCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The task of {@code setkeeper resize --new-volumes}. As in Kubernetes, a deleted claim keeps its
 * volume until its pod has ended.
 */
final class VolumeChange implements Task<ResizeStep>, PodEvents {
  private final SimulatedCluster cluster;
  private final Map<Integer, MemberSpec> formerSettings = new HashMap<>();
  private final Set<Integer> deleted = new HashSet<>();
  private final Set<Integer> renewed = new HashSet<>();

  VolumeChange(SimulatedCluster cluster) {
    this.cluster = cluster;
    cluster.nodes().observe(this);
  }

  @Override
  public List<ResizeStep> left(SetState set) {
    return Resize.renewing(true, cluster.nodes().pods().stream().map(this::volume).toList());
  }

  private Resize.Volume volume(PodRun pod) {
    return new Resize.Volume(
        pod.ordinal(),
        renewed.contains(pod.ordinal()),
        member(pod.ordinal()).map(Member::voting).orElse(true),
        formerSettings.containsKey(pod.ordinal()),
        pod.mongod().filter(SimulatedMongod::writable).isPresent());
  }

  @Override
  public Next<ResizeStep> next(SetState set, List<ResizeStep> left) {
    List<Member> members = config().map(ReplicaSetConfig::members).orElse(List.of());
    return Resize.next(
        set,
        left,
        new ResizeState(members, cluster.nodes().pods().stream().map(this::replica).toList()));
  }

  /** A simulated pod always has its claim, and a file system of the claim's size. */
  private ResizeState.Replica replica(PodRun pod) {
    int ordinal = pod.ordinal();
    return new ResizeState.Replica(
        ordinal,
        pod.name(),
        member(ordinal),
        formerSettings.containsKey(ordinal),
        Duration.ZERO,
        Duration.ZERO);
  }

  @Override
  public void begin(ResizeStep step) {
    switch (step) {
      case ResizeStep.TakeVote(int ordinal) -> takeVote(ordinal);
      case ResizeStep.RenewVolume(int ordinal) -> {
        cluster.deletesVolumeOf(Names.pod(ordinal));
        deleted.add(ordinal);
        cluster.nodes().delete(Names.pod(ordinal));
      }
      case ResizeStep.ReturnVote(int ordinal) ->
          Optional.ofNullable(formerSettings.remove(ordinal))
              .ifPresent(former -> annotate(ordinal, former));
      case ResizeStep.GrowVolume _, ResizeStep.ReplaceStatefulSet _ ->
          throw new IllegalStateException("not planned here: " + step);
    }
  }

  /** Gives the votes back. A set that was scaled down meanwhile may need them. */
  @Override
  public void giveUp() {
    formerSettings.forEach(this::annotate);
    formerSettings.clear();
  }

  @Override
  public void ended(PodRun pod) {
    if (deleted.remove(pod.ordinal())) {
      pod.volume().wipe();
      cluster.emptied(pod.name());
      renewed.add(pod.ordinal());
      cluster.marks().reached(ExpectedMarks.VOLUME_RENEWED);
    }
  }

  private void takeVote(int ordinal) {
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

  private void annotate(int ordinal, MemberSpec settings) {
    cluster.annotate(
        "settings of %s: %s".formatted(Names.pod(ordinal), settings),
        StatefulSetEdits.member(ordinal, settings));
  }

  private Optional<Member> member(int ordinal) {
    return config().flatMap(config -> config.member(Names.host(ordinal)));
  }

  private Optional<ReplicaSetConfig> config() {
    return cluster.primary().flatMap(SimulatedMongod::config);
  }
}
