package io.setkeeper.operations.upgrade;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.manifests.version.PatchVersion;
import io.setkeeper.manifests.version.VersionAssessment;
import io.setkeeper.manifests.version.VersionAssessment.Servers;
import io.setkeeper.manifests.version.VersionTable;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * The warning before a move to an unsafe or unsupported version. Pure.
 *
 * @param today empty in a sandbox, which gets no warning
 */
record UnsafeTargets(Optional<LocalDate> today) {
  static UnsafeTargets of(OperationTarget target) {
    return new UnsafeTargets(
        target.runtime().isLocal()
            ? Optional.empty()
            : Optional.of(VersionTable.today(target.clock().instant())));
  }

  /** The warning for the StatefulSets that are about to get a version, if there is one. */
  List<StepReason> warnings(PatchVersion version, List<ObservedSet> parts) {
    if (today.isEmpty()) {
      return List.of();
    }
    VersionAssessment after =
        VersionAssessment.of(
            today.get(), parts.stream().map(it -> Servers.of(version, it.statefulSet())).toList());
    return after.warning().stream()
        .map(cause ->
            after
                .upgradeTarget()
                .map(safe -> UpgradeReason.UNSAFE_TARGET_BEFORE.with(cause, safe.toString()))
                .orElseGet(() -> UpgradeReason.UNSAFE_TARGET.with(cause)))
        .toList();
  }
}
