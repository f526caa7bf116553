package io.setkeeper.operations.upgrade;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.UpgradeStep;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.cluster.DeploymentClient;
import io.setkeeper.engine.cluster.UnmanagedParts;
import io.setkeeper.manifests.template.ImageName;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What must hold for a cluster as a whole before its upgrade, or the way back. Pure.
 *
 * @param parts the config servers come first
 */
record ClusterUpgradeChecks(List<ObservedSet> parts) {
  /** An upgrade that has not begun waits for nothing. */
  void requireHealth() {
    ObservedSet part = DeploymentClient.focus(parts);
    if (!part.status().healthy()) {
      throw BlockedException.unhealthy(
          ClusterUpgradeReason.NOT_HEALTHY.with(part.name(), part.status().obstacle()));
    }
  }

  /** What keeps these steps from beginning. */
  List<StepReason> obstacles(UnmanagedParts others, List<UpgradeStep> left) {
    List<StepReason> found = new ArrayList<>(otherImages());
    others.shards().ifPresent(found::add);
    List<String> draining = others.registry().draining();
    // A drain that has begun just before the hold must not keep the upgrade from releasing it.
    if (!draining.isEmpty() && parts.getFirst().annotation(Annotations.CLUSTER_HOLD).isEmpty()) {
      found.add(ClusterUpgradeReason.DRAINING.with(draining));
    }
    for (UpgradeStep step : left) {
      if (step instanceof UpgradeStep.RaiseFeatures(MongoVersion to)) {
        others.routers(it -> !MongoVersion.parse(it).equals(Optional.of(to))).ifPresent(found::add);
      }
    }
    return found.stream().distinct().toList();
  }

  /**
   * What keeps the parts from returning to an image.
   *
   * @param others empty if the config servers do not answer, which may be the reason for going back
   */
  Optional<StepReason> obstacleToReturn(Optional<UnmanagedParts> others, String image) {
    return others
        .filter(_ -> parts.stream().anyMatch(it -> !it.image().equals(image)))
        .flatMap(UnmanagedParts::shards)
        .map(ClusterUpgradeReason.CANT_RETURN::with);
  }

  /** The note about the routers that are not among the parts, because they want no pods. */
  Optional<StepReason> idleRouters(List<MongoSet> routers) {
    List<String> idle =
        routers.stream()
            .map(MongoSet::name)
            .filter(name -> parts.stream().noneMatch(it -> it.name().equals(name)))
            .toList();
    return Optional.of(ClusterUpgradeReason.IDLE_ROUTERS.with(idle)).filter(_ -> !idle.isEmpty());
  }

  /** An image that the user names, and that of the way back, is for all parts. */
  private List<StepReason> otherImages() {
    ObservedSet config = parts.getFirst();
    List<String> repositories =
        Stream.concat(Stream.of(config.image()), UpgradeAnnotations.image(config).stream())
            .map(ImageName::untagged)
            .toList();
    return parts.stream()
        .filter(it -> !repositories.contains(ImageName.untagged(it.image())))
        .map(it -> ClusterUpgradeReason.OTHER_IMAGE.with(it.name(), it.image(), config.image()))
        .toList();
  }
}
