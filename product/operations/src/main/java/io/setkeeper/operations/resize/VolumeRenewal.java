package io.setkeeper.operations.resize;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.BlockedException;
import io.setkeeper.operations.StatefulSetPatches;
import io.setkeeper.operations.StepResult;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The move of one member onto a new volume. {@link io.setkeeper.core.plan.Resize} has the order of
 * the steps, and why it is safe.
 */
record VolumeRenewal(StatefulSetPatches patches, MemberVolumes volumes) {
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
   * Deletes the claim and then its pod, so that the StatefulSet makes both anew. Kubernetes keeps
   * the volume until the pod has ended.
   */
  StepResult renew(int ordinal) {
    checkSettings();
    JsonNode claim = volumes.claim(ordinal).orElseThrow();
    String pod = volumes.pod(ordinal);
    askForClaim(volumes.set().statefulSet(), claim);
    Optional<ObjectNode> user = kube().find(pod(pod));
    kube().delete(ref(Json.name(claim)), claim);
    user.ifPresent(old -> kube().delete(pod(pod), old));
    return new StepResult.Applied(VolumeReason.RENEWING.with(pod, volumes.wanted().asFact()));
  }

  /** Somebody may have changed the config since the operation began. */
  private void checkSettings() {
    Optional<StepReason> obstacle = new ConfigOnlySettings(volumes).obstacle();
    if (obstacle.isPresent()) {
      throw new BlockedException(obstacle.get());
    }
  }

  /** Asks whether the API server would create the new claim, before the old one is deleted. */
  private void askForClaim(JsonNode statefulSet, JsonNode old) {
    ObjectNode claim = volumes.wanted().in(statefulSet).orElseThrow().deepCopy();
    claim.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim").remove("status");
    String name = Json.name(old) + "-trial";
    Json.with(claim, "metadata").put("name", name).put("namespace", Json.namespace(old));
    try {
      kube().askToCreate(ref(name), claim);
    } catch (ApiRefusal e) {
      throw Quotas.refusal(e);
    }
  }

  private Kube kube() {
    return patches.kube();
  }

  private Ref ref(String claim) {
    return Ref.to(Kind.PERSISTENT_VOLUME_CLAIM, patches.statefulSet().namespace(), claim);
  }

  private Ref pod(String name) {
    return Ref.to(Kind.POD, patches.statefulSet().namespace(), name);
  }
}
