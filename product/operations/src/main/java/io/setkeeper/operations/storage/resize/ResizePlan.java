package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.ResizeStep;
import io.setkeeper.engine.ReplacementTime;
import java.util.Optional;

/**
 * The description of a change of volumes: its steps. Pure.
 *
 * @param sync the initial sync of a member; empty if its size is not known
 */
record ResizePlan(MemberVolumes volumes, Optional<InitialSync> sync) {
  /** What a step does. */
  StepReason of(ResizeStep step) {
    return switch (step) {
      case ResizeStep.GrowVolume(int ordinal) ->
          VolumeReason.GROW.with(
              volumes.pod(ordinal),
              volumes.claim(ordinal).map(WantedVolume::requested).orElseThrow(),
              volumes.wanted().size());
      case ResizeStep.ReplaceStatefulSet() -> VolumeReason.REPLACE.with(volumes.wanted().asFact());
      case ResizeStep.TakeVote(int ordinal) ->
          (isPrimary(ordinal) ? VolumeReason.TAKE_PRIMARY_VOTE : VolumeReason.TAKE_VOTE)
              .with(volumes.pod(ordinal));
      case ResizeStep.RenewVolume(int ordinal) ->
          sync.map(it -> it.time().plus(ReplacementTime.time(volumes.set().podObjects())))
              .map(time -> VolumeReason.RENEW_WITHIN.with(volumes.pod(ordinal), time))
              .orElseGet(() -> VolumeReason.RENEW.with(volumes.pod(ordinal)));
      case ResizeStep.ReturnVote(int ordinal) ->
          VolumeReason.RETURN_VOTE.with(volumes.pod(ordinal));
    };
  }

  private boolean isPrimary(int ordinal) {
    return volumes.renewing().stream()
        .anyMatch(volume -> volume.ordinal() == ordinal && volume.primary());
  }
}
