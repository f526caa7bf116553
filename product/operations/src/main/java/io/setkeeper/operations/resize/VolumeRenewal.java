package io.setkeeper.operations.resize;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.StatefulSetPatches;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The move of one member onto a new volume. {@link io.setkeeper.core.plan.Resize} has the order of
 * the steps, and why it is safe.
 */
record VolumeRenewal(StatefulSetPatches patches, WantedVolume wanted) {
  /** How long the StatefulSet may take to make a claim. */
  private static final Duration NEW_CLAIM = Duration.ofSeconds(30);

  /** Orders the sidecars to take a member's vote. A primary hands over first. */
  String takeVote(MemberVolumes volumes, int ordinal) {
    ObservedSet set = volumes.set();
    if (VoteHold.isOn(set, ordinal)) {
      return "  Waiting for the sidecar to take the vote of " + volumes.pod(ordinal);
    }
    patches.annotate(set, VoteHold.begun(set, ordinal));
    return "Taking the vote of %s, until it has its data on the new volume"
        .formatted(volumes.pod(ordinal));
  }

  /** Lets the sidecars give a member its vote, as soon as it is caught up. */
  String returnVote(MemberVolumes volumes, int ordinal) {
    patches.annotate(volumes.set(), VoteHold.ended(volumes.set(), ordinal));
    return "Giving the vote of %s back".formatted(volumes.pod(ordinal));
  }

  /**
   * Deletes the claim and then its pod, so that the StatefulSet makes both anew. Kubernetes keeps
   * the volume until the pod has ended.
   */
  String renew(MemberVolumes volumes, int ordinal) {
    JsonNode claim = volumes.claim(ordinal).orElseThrow();
    String pod = volumes.pod(ordinal);
    askForClaim(volumes.set().statefulSet(), claim);
    Optional<ObjectNode> user = kube().find(pod(pod));
    kube().delete(ref(Json.name(claim)), claim);
    user.ifPresent(old -> kube().delete(pod(pod), old));
    return "Replacing the volume of %s by one of %s".formatted(pod, wanted);
  }

  /** Asks whether the API server would create the new claim, before the old one is deleted. */
  private void askForClaim(JsonNode statefulSet, JsonNode old) {
    ObjectNode claim =
        Fields.objects(statefulSet, "spec", "volumeClaimTemplates").stream()
            .filter(template -> Json.name(template).equals(wanted.template()))
            .findFirst()
            .orElseThrow()
            .deepCopy();
    claim.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim").remove("status");
    String name = Json.name(old) + "-trial";
    Json.with(claim, "metadata").put("name", name).put("namespace", Json.namespace(old));
    try {
      kube().askToCreate(ref(name), claim);
    } catch (ApiRefusal e) {
      throw Quotas.refusal(e, Json.namespace(old)).orElse(e);
    }
  }

  /**
   * Deletes a pod that waits for a claim that nobody makes. Kubernetes may have created the pod
   * while the old claim was still there, and some versions make no other claim for a pod that
   * exists.
   *
   * @return what was done; empty if there is no such pod
   */
  Optional<String> revive(MemberVolumes volumes, int ordinal) {
    if (volumes.claim(ordinal).isPresent()) {
      return Optional.empty();
    }
    String name = volumes.pod(ordinal);
    Optional<ObjectNode> waiting =
        kube().find(pod(name)).filter(VolumeRenewal::isPending).filter(VolumeRenewal::isOld);
    waiting.ifPresent(old -> kube().delete(pod(name), old));
    return waiting.map(_ -> "Creating pod %s again, because it has no claim".formatted(name));
  }

  private static boolean isPending(JsonNode pod) {
    return Json.text(pod, "status", "phase").equals("Pending") && !Json.terminating(pod);
  }

  private static boolean isOld(JsonNode pod) {
    return Instant.parse(Json.text(pod, "metadata", "creationTimestamp"))
        .plus(NEW_CLAIM)
        .isBefore(Instant.now());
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
