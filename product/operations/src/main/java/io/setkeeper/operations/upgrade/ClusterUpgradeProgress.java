package io.setkeeper.operations.upgrade;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.engine.progress.ClusterChange;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The progress of a cluster's upgrade, or of its rollback. Its hold has the command. Pure. */
public final class ClusterUpgradeProgress {
  private ClusterUpgradeProgress() {}

  /** Empty if no upgrade holds the cluster, and the FCV has followed the release. */
  public static Optional<OperationProgress> of(
      ClusterChange change, Optional<Compatibility> versions) {
    JsonNode config = change.config().statefulSet();
    String hold = Meta.annotation(config, Annotations.CLUSTER_HOLD);
    String present = image(ClusterChange.template(change.config()));
    OperationKind holder = OperationMarks.holder(hold);
    if (!holder.changesVersion()) {
      return versions.flatMap(it -> UpgradeProgress.beforeFinish(present, it, true));
    }
    // A stored hold may have the option's former name.
    List<String> options =
        Stream.of(hold.replace(" --image ", " --mongodb-image ").split(" ", -1)).skip(1).toList();
    boolean isBack = holder == OperationKind.ROLLBACK;
    // No upgrade begins during a drain, so a shard with that order is removed, and stays as it is.
    List<ShardedCluster.Part> parts =
        change.parts().stream().filter(it -> !it.isLeaving()).toList();
    String goal =
        value(options, "--mongodb-image")
            .or(() -> value(options, "--to").map(to -> VersionedImage.like(present, to)))
            .orElse(isBack ? Meta.annotation(config, Annotations.FORMER_IMAGE) : present);
    OperationProgress progress =
        change
            .through(
                holder,
                (isBack ? ProgressReason.ROLLBACK : ProgressReason.UPGRADE).with(goal),
                isBack ? parts.reversed() : parts,
                pod ->
                    UpgradeProgress.nameAndTag(image(pod)).equals(UpgradeProgress.nameAndTag(goal)))
            .continuedBy("upgrade", options.toArray(String[]::new));
    // Once every pod has the image, the FCV may be rising.
    boolean canGoBack =
        !isBack
            && !Meta.annotation(config, Annotations.FORMER_IMAGE).isEmpty()
            && progress.steps().stream().anyMatch(it -> it.state() != OperationProgress.State.DONE);
    return Optional.of(
        canGoBack
            ? progress.noting(ProgressReason.OR_BACK, ProgressReason.HOLDS_CLUSTER.with(), "")
            : progress.noting(ProgressReason.HOLDS_CLUSTER));
  }

  private static Optional<String> value(List<String> options, String name) {
    return options.stream().dropWhile(it -> !it.equals(name)).skip(1).findFirst();
  }

  private static String image(JsonNode pod) {
    return new PodTemplate(pod.path("spec"), ConfigMaps.NONE)
        .server()
        .map(it -> it.container().image())
        .orElse("");
  }
}
