package io.setkeeper.operations;

import io.setkeeper.core.plan.StepReason;
import java.util.Optional;

/**
 * The advice on what to write into the manifest or the Helm values, so that the next apply changes
 * nothing back. {@code fields} names the fields of a manifest, and {@code values} those of the
 * chart.
 */
public final class ManifestAdvice {
  private static final String RELEASE = "meta.helm.sh/release-name";

  private ManifestAdvice() {}

  /** The Helm release of the StatefulSet; empty if it has none. */
  public static Optional<String> release(ObservedSet set) {
    return set.annotation(RELEASE);
  }

  /** Whether Setkeeper's chart has made the StatefulSet. */
  public static boolean isOfOwnChart(ObservedSet set) {
    return set.annotation(HelmFields.APPLIED_VALUES).isPresent();
  }

  /** The advice for the tool that the StatefulSet was created with. */
  public static StepReason of(ObservedSet set, StepReason fields, StepReason values) {
    return set.annotation(RELEASE)
        .map(release -> OperationReason.UPDATE_VALUES.with(release, values))
        .orElseGet(() -> OperationReason.UPDATE_MANIFEST.with(fields));
  }

  /** The same for a field that nobody may change. The next apply with the old value fails. */
  public static StepReason ofFixed(ObservedSet set, StepReason fields, StepReason values) {
    return set.annotation(RELEASE)
        .map(release -> OperationReason.UPDATE_FIXED_VALUES.with(release, values))
        .orElseGet(() -> OperationReason.UPDATE_FIXED_MANIFEST.with(fields));
  }
}
