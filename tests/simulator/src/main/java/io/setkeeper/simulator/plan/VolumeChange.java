package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Resize;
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
  public void begin(ResizeStep step) {
    switch (step) {
      case ResizeStep.TakeVote(int ordinal) -> {
        if (!formerSettings.containsKey(ordinal) && canDoWithout(ordinal)) {
          takeVote(ordinal);
        }
      }
      case ResizeStep.RenewVolume(int ordinal) -> {
        if (canDoWithout(ordinal)) {
          cluster.deletesVolumeOf(Names.pod(ordinal));
          deleted.add(ordinal);
          cluster.nodes().delete(Names.pod(ordinal));
        }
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

  /** The command refuses a set with too few voters, and its user calls it again. */
  private boolean canDoWithout(int ordinal) {
    Optional<Member> moving = member(ordinal);
    return config().stream()
            .flatMap(config -> config.members().stream())
            .filter(member -> !member.arbiterOnly())
            .filter(member -> member.voting() || moving.equals(Optional.of(member)))
            .count()
        >= Resize.FEWEST;
  }

  private void takeVote(int ordinal) {
    MemberSpec former = cluster.api().state().statefulSet().annotations().member(ordinal);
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
    cluster
        .api()
        .order(
            "settings of %s: %s".formatted(Names.pod(ordinal), settings),
            StatefulSetEdits.annotate(StatefulSetEdits.member(ordinal, settings)));
  }

  private Optional<Member> member(int ordinal) {
    return config().flatMap(config -> config.member(Names.host(ordinal)));
  }

  private Optional<ReplicaSetConfig> config() {
    return cluster.primary().flatMap(SimulatedMongod::config);
  }
}
