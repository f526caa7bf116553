package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.Rollback;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StuckPod;
import io.setkeeper.core.plan.Upgrade;
import io.setkeeper.core.plan.UpgradeStep;
import io.setkeeper.core.state.CompatibilityRequest;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mongod.Mongods;
import java.util.List;
import java.util.Optional;

/**
 * The task of {@code setkeeper upgrade --finish}. Some users write the new image and the wanted FCV
 * into their manifests at the same time. Some change their mind when all pods are replaced, and
 * call {@code setkeeper upgrade --back}.
 */
final class Upgrading implements Task<UpgradeStep> {
  private static final MongoVersion TARGET = new MongoVersion(6, 0);

  private final SimulatedCluster cluster;
  private final ReleaseFields fields;
  private final boolean declares;
  private boolean changesMind;
  private Optional<RollingBack> back = Optional.empty();

  Upgrading(SimulatedCluster cluster, boolean declares, boolean changesMind) {
    this.cluster = cluster;
    this.fields = new ReleaseFields(cluster);
    this.declares = declares;
    this.changesMind = changesMind;
  }

  private Upgrade upgrade() {
    return new Upgrade(TARGET, true, false, fields.order(), "");
  }

  @Override
  public List<UpgradeStep> left(SetState set) {
    return upgrade().left(set);
  }

  @Override
  public Next<UpgradeStep> next(SetState set, List<UpgradeStep> left) {
    return upgrade().next(set, left);
  }

  @Override
  public OperationKind kind() {
    return OperationKind.UPGRADE;
  }

  @Override
  public Write write(UpgradeStep step) {
    return Write.toStatefulSet(cluster, () -> patch(step));
  }

  private void patch(UpgradeStep step) {
    switch (step) {
      case UpgradeStep.ReplacePods(var by) -> {
        fields.replacePods(by);
        if (declares) {
          fields.order(new CompatibilityRequest.Exactly(by));
        }
      }
      case UpgradeStep.RaiseFeatures(var to) -> fields.order(new CompatibilityRequest.Exactly(to));
    }
  }

  @Override
  public Task<?> called() {
    return back.isPresent() ? back.get() : this;
  }

  @Override
  public void actAsUser() {
    SetReader reader = new SetReader(cluster);
    SetState set = reader.read();
    if (changesMind
        && Next.of(set, left(set)) instanceof Next.Do<UpgradeStep>(UpgradeStep.RaiseFeatures _)) {
      changesMind = false;
      back = Optional.of(new RollingBack(cluster));
    }
    // A sidecar that hung may have raised the FCV long after the request was withdrawn, or a mongod
    // of the new release has formed a new set. The log of the first pod that goes back says so.
    if (cluster.nodes().pods().stream()
        .anyMatch(pod -> !reader.opens(cluster.nodes().release(), pod))) {
      back = Optional.empty();
      fields.replacePods(TARGET);
    }
    deleteByHand(reader);
  }

  /**
   * Deletes the pods of the former release that can't open the data. Kubernetes waits for them, and
   * the command deletes only a single one whose template was given up.
   */
  private void deleteByHand(SetReader reader) {
    Optional<String> byCommand =
        reader.read().stuck().filter(StuckPod::isGivenUp).map(StuckPod::name);
    for (PodRun pod : List.copyOf(cluster.nodes().pods())) {
      boolean fails = !pod.ready() && !pod.lost() && !reader.opens(pod.release(), pod);
      if (fails && !byCommand.equals(Optional.of(pod.name()))) {
        cluster.nodes().delete(pod.name());
      }
    }
  }

  /** The task of {@code setkeeper upgrade --back}. */
  private static final class RollingBack implements Task<Rollback.Step> {
    private static final MongoVersion FORMER = Mongods.FIRST_RELEASE;

    private final SimulatedCluster cluster;
    private final ReleaseFields fields;
    private Optional<MongoVersion> noted = Optional.of(FORMER);

    RollingBack(SimulatedCluster cluster) {
      this.cluster = cluster;
      this.fields = new ReleaseFields(cluster);
    }

    private Rollback rollback() {
      return new Rollback(
          "mongo:" + FORMER,
          FORMER,
          cluster.nodes().release().equals(FORMER),
          noted,
          fields.order(),
          cluster.primary().isPresent());
    }

    @Override
    public List<Rollback.Step> left(SetState set) {
      return rollback().left();
    }

    @Override
    public Next<Rollback.Step> next(SetState set, List<Rollback.Step> left) {
      return rollback().next(set, left);
    }

    @Override
    public OperationKind kind() {
      return OperationKind.ROLLBACK;
    }

    @Override
    public Write write(Rollback.Step step) {
      return Write.toStatefulSet(cluster, () -> patch(step));
    }

    private void patch(Rollback.Step step) {
      switch (step) {
        case WITHDRAW_ORDER -> fields.order(new CompatibilityRequest.Unasked());
        case REPLACE_PODS -> fields.replacePods(FORMER);
        case REMOVE_NOTES -> noted = Optional.empty();
      }
    }
  }
}
