package io.setkeeper.operations.sharding;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.sharding.ClusterRequests;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.TemplateChange;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.manifests.json.Fields;
import java.util.List;
import java.util.Optional;

/** The progress of a conversion, as far as the set's StatefulSet shows it. Pure. */
public final class ConversionProgress {
  private ConversionProgress() {}

  /** The conversion that has begun; it lasts until the clients have moved. */
  public static Optional<OperationProgress> of(ObservedSet set) {
    boolean hasRole =
        ClusterRequests.of(Fields.strings(set.statefulSet(), "metadata", "annotations"))
            .directClients();
    if (set.annotation(Annotations.CONVERSION).isEmpty()) {
      return hasRole
          ? Optional.of(after(3, false).settled().continuedBy("shard", "--finish"))
          : Optional.empty();
    }
    boolean isRolling = hasRole && new TemplateChange(set).isRollingOut();
    return Optional.of(after(!hasRole ? 0 : isRolling ? 1 : 2, isRolling).continuedBy("shard"));
  }

  private static OperationProgress after(int done, boolean isRunning) {
    return OperationProgress.of(
        OperationKind.CONVERSION,
        ConversionReason.IN_PROGRESS.with(),
        List.of(
            ConversionReason.PHASE_PARTS.with(),
            ProgressReason.REPLACE_PODS.with(),
            ConversionReason.ADMIT.with(),
            ConversionReason.PHASE_CLIENTS.with()),
        done,
        isRunning);
  }
}
