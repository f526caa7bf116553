package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.Upgrade;
import io.setkeeper.core.plan.UpgradeStep;
import io.setkeeper.core.state.CompatibilityOrder;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mongod.Entry;
import io.setkeeper.simulator.mongod.Mongods;
import io.setkeeper.simulator.run.SimulatedCluster;
import io.setkeeper.simulator.trace.Trace;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The task of {@code setkeeper upgrade}. Some users write the new image and the wanted FCV into
 * their manifests at the same time, and some change their mind.
 */
final class Upgrading implements Task<UpgradeStep> {
  private static final MongoVersion TARGET = new MongoVersion(6, 0);

  private final SimulatedCluster cluster;
  private final boolean declares;
  private final boolean goesBack;
  private boolean isLeaving;
  private boolean hasGivenUp;

  Upgrading(SimulatedCluster cluster, boolean declares, boolean goesBack) {
    this.cluster = cluster;
    this.declares = declares;
    this.goesBack = goesBack;
  }

  @Override
  public void attend() {
    goOnIfThereIsNoWayBack();
    replaceTheStuck();
    if (isLeaving) {
      goBack();
    }
  }

  @Override
  public List<UpgradeStep> left(SetState set) {
    return set.versions()
        .filter(_ -> !hasGivenUp)
        .map(now -> Upgrade.steps(now, TARGET, true))
        .orElse(List.of());
  }

  @Override
  public void begin(UpgradeStep step) {
    switch (step) {
      case UpgradeStep.ReplacePods(var by) -> {
        replacePods(by);
        if (declares) {
          ask(new CompatibilityOrder.Exactly(by));
        }
      }
      case UpgradeStep.RaiseFeatures _ when goesBack -> {
        ask(new CompatibilityOrder.Unasked());
        isLeaving = true;
        hasGivenUp = true;
      }
      case UpgradeStep.RaiseFeatures(var to) -> ask(new CompatibilityOrder.Exactly(to));
    }
  }

  private void replacePods(MongoVersion by) {
    cluster
        .trace()
        .add(
            cluster.timeline().now(),
            "api",
            Trace.Kind.ORDER,
            "the pods are replaced by those of " + by);
    cluster.nodes().rollOut(by);
  }

  private void ask(CompatibilityOrder order) {
    cluster
        .api()
        .order(
            "feature compatibility version: " + order,
            StatefulSetEdits.annotate(asked -> asked.with(order)));
  }

  /** Returns to the former release, if no sidecar has raised the FCV in the meantime. */
  private void goBack() {
    isLeaving = false;
    if (new SetReader(cluster)
        .read()
        .versions()
        .filter(now -> Mongods.FIRST_RELEASE.opens(now.features()))
        .isPresent()) {
      replacePods(Mongods.FIRST_RELEASE);
    }
  }

  /**
   * Gives the pods the new release again if the data needs it. A sidecar that hung may have raised
   * the FCV long after the order was taken back, or a mongod of the new release has formed a new
   * set. The log of the first pod that goes back says so.
   */
  private void goOnIfThereIsNoWayBack() {
    MongoVersion release = cluster.nodes().release();
    boolean isTooOld =
        Stream.concat(
                cluster.nodes().pods().stream().map(pod -> pod.volume().oplog()),
                cluster.primary().map(primary -> primary.volume().oplog()).stream())
            .anyMatch(data -> !release.opens(data.features()));
    if (isTooOld) {
      replacePods(TARGET);
    }
  }

  /**
   * Deletes the pods of the former release that can't open the data. Kubernetes waits for such a
   * pod.
   */
  private void replaceTheStuck() {
    Optional<Entry> data = cluster.primary().map(primary -> primary.volume().oplog());
    for (PodRun pod : List.copyOf(cluster.nodes().pods())) {
      boolean isOld = !pod.release().equals(cluster.nodes().release());
      boolean isStuck =
          !opens(pod, pod.volume().oplog()) || data.filter(it -> !opens(pod, it)).isPresent();
      if (isOld && isStuck && !pod.terminating() && !pod.lost()) {
        cluster.nodes().delete(pod.name());
      }
    }
  }

  private static boolean opens(PodRun pod, Entry data) {
    return pod.release().opens(data.features());
  }
}
