package io.setkeeper.operations.storage.replace;

import io.setkeeper.core.plan.storage.ReplaceState;
import io.setkeeper.core.plan.storage.Resize;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.operations.storage.resize.PvcDeletion;
import io.setkeeper.operations.storage.resize.PvcExpansion;
import io.setkeeper.operations.storage.resize.VolumeReason;
import io.setkeeper.remote.cluster.Kube;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The steps around the deletion of a member's PVCs that do not depend on its vote. */
public record VolumeRenewal(Kube kube, String namespace) {
  /** Checks that a pod can get new PVCs. */
  public void check(ObservedSet set, int ordinal) {
    MemberReader reader = new MemberReader(kube, namespace);
    MemberObjects member = reader.read(set, ordinal);
    BlockedException.throwIfPresent(
        reader.missingClass(member).map(VolumeReason.UNKNOWN_CLASS::with));
    check(member);
  }

  void check(MemberObjects member) {
    JsonNode statefulSet = member.set().statefulSet();
    new PvcDeletion(kube, namespace).askForSuccessors(statefulSet, member.name());
    ExpandedStorage.of(statefulSet).ifPresent(it -> checkExpansion(member, it));
  }

  /** The new PVC has the old one's name, so it can be expanded only when the old data is gone. */
  private void checkExpansion(MemberObjects member, ExpandedStorage storage) {
    if (member.pvcs().stream()
        .filter(it -> Json.name(it).equals(storage.pvcOf(member.name())))
        .map(PvcExpansion::new)
        .filter(PvcExpansion::isPossible)
        .anyMatch(it -> !it.allowsSuccessor(kube, namespace, storage.size()))) {
      throw new BlockedException(ReplaceReason.CANT_EXPAND.with(member.name(), storage.size()));
    }
  }

  /**
   * The next step for a pod that is no member, and whose old PVCs were deleted; empty if Kubernetes
   * does the rest.
   */
  public Optional<StepResult> follow(ObservedSet set, int ordinal, Instant now) {
    MemberObjects member = new MemberReader(kube, namespace).read(set, ordinal);
    ReplaceState state = member.forPlan(ReplaceState.Stage.DELETED, now);
    PvcDeletion deletion = new PvcDeletion(kube, namespace);
    if (member.pvcs().stream().anyMatch(Json::terminating)) {
      Optional<JsonNode> stuck = member.pod().filter(_ -> state.isAbandoned());
      stuck.ifPresent(deletion::forceDelete);
      String node = member.node().orElse("");
      return stuck.map(_ ->
          new StepResult.Applied(
              ReplaceReason.FORCE_DELETING.with(member.name(), node),
              List.of(ReplaceReason.NODE_MAY_RUN.with(node))));
    }
    if (state.withoutPvc().compareTo(Resize.NEW_PVC) > 0) {
      deletion.delete(List.of(), member.name());
      return Optional.of(new StepResult.Applied(VolumeReason.POD_WITHOUT_PVC.with(member.name())));
    }
    return expand(member, now);
  }

  /** Gives the new PVC the size of the others as soon as it is bound, before the sync fills it. */
  Optional<StepResult> expand(MemberObjects member, Instant now) {
    Optional<ExpandedStorage> storage = ExpandedStorage.of(member.set().statefulSet());
    for (JsonNode pvc : member.pvcs()) {
      PvcExpansion expansion = new PvcExpansion(pvc);
      if (storage.isPresent()
          && storage.get().pvcOf(member.name()).equals(Json.name(pvc))
          && storage.get().exceeds(pvc)
          && expansion.isPossible()) {
        expansion.request(kube, namespace, storage.get().size(), now);
        return Optional.of(
            new StepResult.Applied(
                ReplaceReason.EXPANDING.with(member.name(), storage.get().size())));
      }
    }
    return Optional.empty();
  }
}
