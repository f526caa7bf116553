package io.setkeeper.operations.upgrade;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.UpgradeStep;
import io.setkeeper.core.sharding.ClusterAnnotations;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.template.ImageName;
import io.setkeeper.mongodb.ClusterRegistry;
import io.setkeeper.operations.BlockedException;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.StepResult;
import io.setkeeper.operations.cluster.ClusterClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What must hold for a cluster as a whole before its upgrade. */
record ClusterChecks(HeldCluster cluster) {
  /** An upgrade that has not begun waits for nothing. */
  void requireHealth() {
    ObservedSet part = ClusterClient.focus(cluster.parts());
    if (!part.status().healthy()) {
      throw new BlockedException(
          new StepResult.Blocked(
              ClusterUpgradeReason.NOT_HEALTHY.with(part.name(), part.status().obstacle()),
              true,
              List.of()));
    }
  }

  /** What keeps these steps from beginning. */
  List<StepReason> obstacles(ClusterRegistry registry, List<UpgradeStep> left) {
    List<StepReason> found = new ArrayList<>(otherImages());
    cluster.client().shardsElsewhere(registry).ifPresent(found::add);
    // A drain that has begun just before the hold must not keep the upgrade from releasing it.
    if (!registry.draining().isEmpty()
        && cluster.config().annotation(ClusterAnnotations.HOLD).isEmpty()) {
      found.add(ClusterUpgradeReason.DRAINING.with(registry.draining()));
    }
    for (UpgradeStep step : left) {
      if (step instanceof UpgradeStep.RaiseFeatures(MongoVersion to)) {
        cluster
            .client()
            .routersElsewhere(registry, it -> !MongoVersion.parse(it).equals(Optional.of(to)))
            .ifPresent(found::add);
      }
    }
    return found.stream().distinct().toList();
  }

  /** An image that the user names, and that of the way back, is for all parts. */
  private List<StepReason> otherImages() {
    ObservedSet config = cluster.config();
    List<String> repositories =
        Stream.concat(Stream.of(config.image()), FormerRelease.image(config).stream())
            .map(ImageName::untagged)
            .toList();
    return cluster.parts().stream()
        .filter(it -> !repositories.contains(ImageName.untagged(it.image())))
        .map(it -> ClusterUpgradeReason.OTHER_IMAGE.with(it.name(), it.image(), config.image()))
        .toList();
  }
}
