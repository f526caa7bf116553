package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StatefulSetPatches;
import io.setkeeper.engine.StepResult;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The move of one member onto a new volume. {@link io.setkeeper.core.plan.storage.Resize} has the
 * order of the steps, and why it is safe.
 */
record VolumeReplacement(StatefulSetPatches patches, MemberVolumes volumes) {
  /** Orders the sidecars to take a member's vote. A primary hands over first. */
  StepResult takeVote(int ordinal) {
    checkSettings();
    patches.annotate(volumes.set(), VoteHold.begun(volumes.set(), ordinal));
    return new StepResult.Applied(VolumeReason.TAKING_VOTE.with(volumes.pod(ordinal)));
  }

  /** Lets the sidecars give a member its vote, as soon as it is caught up. */
  StepResult returnVote(int ordinal) {
    patches.annotate(volumes.set(), VoteHold.ended(volumes.set(), ordinal));
    return new StepResult.Applied(VolumeReason.RETURNING_VOTE.with(volumes.pod(ordinal)));
  }

  /**
   * Deletes the PVC and then its pod, so that the StatefulSet makes both again. Kubernetes keeps
   * the volume until the pod has ended.
   */
  StepResult renew(int ordinal) {
    checkSettings();
    JsonNode claim = volumes.claim(ordinal).orElseThrow();
    String pod = volumes.pod(ordinal);
    PvcDeletion deletion = new PvcDeletion(patches.kube(), patches.statefulSet().namespace());
    deletion.askForSuccessors(volumes.set().statefulSet(), pod);
    deletion.delete(List.of(claim), pod);
    return new StepResult.Applied(VolumeReason.RENEWING.with(pod, volumes.wanted().asFact()));
  }

  /** Somebody may have changed the config since the operation began. */
  private void checkSettings() {
    Optional<StepReason> obstacle = ConfigOnlySettings.obstacle(volumes);
    if (obstacle.isPresent()) {
      throw new BlockedException(obstacle.get());
    }
  }
}
