package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.plan.storage.Resize;
import io.setkeeper.core.plan.storage.ResizeState;
import io.setkeeper.core.reconcile.ElectableSecondaries;
import io.setkeeper.core.state.Member;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.StatusConditions;
import io.setkeeper.manifests.model.PodObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * The volumes of a set's members at one moment. Pure.
 *
 * @param pvcs the namespace's PVCs, by name
 */
record MemberVolumes(ObservedSet set, DesiredVolume wanted, Map<String, JsonNode> pvcs) {
  MemberVolumes {
    pvcs = Map.copyOf(pvcs);
  }

  /**
   * The volumes as the plan sees them, where they can grow. The hold of a member with a condemned
   * PVC is left to the command that deletes it.
   */
  List<Resize.Volume> growing() {
    return set.ordinals()
        .mapToObj(it ->
            volume(
                it,
                pvc(it).stream().allMatch(wanted::isReachedBy),
                VoteHold.isOn(set, it) && !hasCondemnedPvc(it)))
        .toList();
  }

  /**
   * The volumes as the plan sees them, where the members move onto new ones. A PVC that is being
   * deleted, or is condemned, is still the old one.
   */
  List<Resize.Volume> renewing() {
    return renewing(wanted::isAskedFor);
  }

  List<Resize.Volume> renewing(Predicate<JsonNode> isNew) {
    Predicate<JsonNode> stays = pvc -> isNew.test(pvc) && !Json.terminating(pvc);
    return set.ordinals()
        .mapToObj(it ->
            volume(
                it,
                pvc(it).stream().allMatch(stays) && !hasCondemnedPvc(it),
                VoteHold.isOn(set, it)))
        .toList();
  }

  private boolean hasCondemnedPvc(int ordinal) {
    return pvcs.values().stream().anyMatch(it -> VoteHold.isCondemned(set, ordinal, it));
  }

  /**
   * Without a PVC, the StatefulSet makes one as it is wanted now. A member that is not known counts
   * as a voter: its volume stays. So does one whose hold somebody has reset.
   */
  private Resize.Volume volume(int ordinal, boolean fits, boolean held) {
    Optional<Member> member = member(ordinal);
    return new Resize.Volume(
        ordinal,
        fits,
        member.map(Member::voting).orElse(true) || (held && !VoteHold.isInForce(set, ordinal)),
        held,
        set.primary()
            .filter(in -> member.filter(m -> m.id() == in.selfId()).isPresent())
            .isPresent(),
        member.filter(it -> it.delaySecs() > 0).isPresent());
  }

  /** The members and pods, as the plan needs them. */
  ResizeState forPlan(Instant now) {
    return new ResizeState(
        members(),
        set.ordinals().mapToObj(ordinal -> replica(ordinal, now)).toList(),
        set.primary().flatMap(in -> ElectableSecondaries.onlyElectable(set.snapshot(), in)));
  }

  private ResizeState.Replica replica(int ordinal, Instant now) {
    Optional<JsonNode> pod = set.pod(pod(ordinal));
    Optional<Instant> fileSystemPending =
        pvc(ordinal)
            .filter(pvc -> Pvcs.requested(pvc).compareTo(wanted.size()) >= 0)
            .flatMap(MemberVolumes::fileSystemPendingSince)
            .filter(since -> pod.filter(it -> Meta.created(it).isBefore(since)).isPresent());
    Optional<Instant> withoutPvc =
        pod.filter(it -> new PodObject(it).phase().equals("Pending") && !Json.terminating(it))
            .filter(_ -> pvc(ordinal).isEmpty())
            .map(Meta::created);
    return new ResizeState.Replica(
        ordinal,
        pod(ordinal),
        member(ordinal),
        VoteHold.isInForce(set, ordinal),
        Duration.between(fileSystemPending.orElse(now), now),
        Duration.between(withoutPvc.orElse(now), now));
  }

  static Optional<Instant> fileSystemPendingSince(JsonNode pvc) {
    return StatusConditions.find(pvc, "FileSystemResizePending")
        .flatMap(it -> Fields.optional(it, "lastTransitionTime"))
        .map(Instant::parse);
  }

  /** The members in the primary's config; empty if there is no primary. */
  List<Member> members() {
    return set.anyPrimary().map(in -> in.config().members()).orElse(List.of());
  }

  /** The member of a pod; empty if the primary's config does not name the pod. */
  Optional<Member> member(int ordinal) {
    return VoteHold.member(set, ordinal);
  }

  /** The PVCs of the pods that the StatefulSet wants. */
  List<JsonNode> ofPods() {
    return set.ordinals().boxed().flatMap(ordinal -> pvc(ordinal).stream()).toList();
  }

  Optional<JsonNode> pvc(int ordinal) {
    return pvc(pod(ordinal));
  }

  Optional<JsonNode> pvc(String pod) {
    return Optional.ofNullable(pvcs.get(wanted.pvcOf(pod)));
  }

  /** The name of a pod. */
  String pod(int ordinal) {
    return set.podName(ordinal);
  }

  boolean isPrimary(int ordinal) {
    return renewing().stream().anyMatch(volume -> volume.ordinal() == ordinal && volume.primary());
  }
}
