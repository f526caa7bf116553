package io.setkeeper.operations.storage.resize;

import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.status.problem.ProblemReader;
import tools.jackson.databind.JsonNode;

/**
 * The growth of a volume under its running member. The PVC asks for more storage, the driver grows
 * the volume, and the kubelet grows the file system on it. This takes nothing from the set, so it
 * also helps a member that has stopped because its volume is full.
 */
record VolumeGrowth(OperationTarget target, MemberVolumes volumes, ResizeRequest request) {
  /** Asks for the storage, or returns what the volume waits for. */
  StepResult grow(int ordinal) {
    JsonNode claim = volumes.claim(ordinal).orElseThrow();
    String pod = volumes.pod(ordinal);
    Quantity size = volumes.wanted().size();
    if (WantedVolume.requested(claim).compareTo(size) < 0) {
      new PvcExpansion(claim)
          .request(
              target.kube(), target.set().namespace(), size, target.clock().instant(), request);
      return new StepResult.Applied(
          VolumeReason.GROWING.with(pod, WantedVolume.requested(claim), size));
    }
    return new StepResult.Waiting(
        new ProblemReader(target.kube(), target.place(), target.set().namespace())
            .ofGrowth(target.set().name(), claim)
            .map(problem -> VolumeReason.GROWTH_PROBLEM.with(Json.name(claim), problem.cause()))
            .orElseGet(() -> VolumeReason.GROWTH_PENDING.with(pod)));
  }
}
