package io.setkeeper.restore.inplace;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.kubernetes.history.RollbackAnnotation;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.inplace.InPlaceState.Part;
import io.setkeeper.restore.inplace.InPlaceState.Phase;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.restore.inplace.InPlaceState.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The steps that give the members other volumes under the same PVC names. No data is copied, and
 * both directions take the same steps. Pure.
 *
 * <p>Why no data is lost, wherever the command is killed:
 *
 * <ol>
 *   <li>A PV is recorded, and gets the reclaim policy {@code Retain}, before its PVC is deleted.
 *   <li>It always has a {@code claimRef}, so no other PVC can take it.
 *   <li>It gets its own policy back only when it is bound to its next PVC.
 * </ol>
 *
 * <p>Why no member starts empty, or beside members with the other data, even if Argo CD or {@code
 * kubectl apply} scales the StatefulSet up at any moment:
 *
 * <ol>
 *   <li>The members' PVCs are deleted first, but a finalizer keeps them. Kubernetes starts no pod
 *       whose PVC is terminating, and can't create another PVC of that name. This is the fence.
 *   <li>The pods are read after the PVCs. So once all PVCs are fenced and no pod is left, no member
 *       runs, and none can start. No router remembers the other data's chunks, either.
 *   <li>Behind the fence, the state ConfigMaps are replaced, and each PV is reserved for the name
 *       of its next PVC.
 *   <li>Only then is the fence removed. Whoever creates a member's PVC now gets the reserved PV.
 * </ol>
 *
 * <p>The StatefulSets are scaled to 0 only while their PVCs are terminating, so a {@code
 * persistentVolumeClaimRetentionPolicy} finds nothing to delete.
 */
record VolumeSwitch(InPlaceState state, ObservedRestore seen) {

  /** Begins a switch, or reverses the one that is in progress. */
  InPlaceStep begin(Side goal, Epoch required) {
    InPlaceState next = state.towards(goal, required);
    StepReason what = InPlaceReason.SWITCHING.with(goal.word());
    checkVolumes(goal);
    if (goal == Side.PREVIOUS && hasOnlyRestoredData()) {
      throw new BlockedException(InPlaceReason.NO_PREVIOUS_VOLUMES.with());
    }
    if (state.phase() == Phase.RESERVING) {
      return InPlaceStep.saving(next.withGoalActive(), what);
    }
    if (state.phase().isMovingVolumes()) {
      return InPlaceStep.saving(next.in(Phase.STOPPING), what);
    }
    // Members may have been added, replaced or resized since the last switch.
    InPlaceState current =
        next.withVolumes(
                state.volumes().stream()
                    .filter(it -> it.side() != state.active())
                    .map(this::withCurrentPolicy)
                    .toList())
            .withActiveParts(
                seen.parts()
                    .map(seen::statefulSet)
                    .map(
                        it ->
                            new Part(
                                state.active(),
                                it.name(),
                                it.replicas(),
                                it.updateRevision(),
                                Map.of())));
    return InPlaceStep.awaiting(InPlaceReason.VOLUMES_MOUNTED, otherPodsOnClaims())
        .orElse(InPlaceStep.saving(current.in(Phase.STOPPING), what));
  }

  /** A switch that has lost a restored volume can only end by going back. */
  private boolean hasOnlyRestoredData() {
    boolean hasUnrecorded =
        state.active() == Side.PREVIOUS
            && seen.memberClaims().anyMatch(it -> seen.volumeOf(it).isPresent());
    boolean isStuck =
        state.phase().isMovingVolumes()
            && state.volumesOf(Side.RESTORED).stream().anyMatch(this::isGone);
    return state.volumesOf(Side.PREVIOUS).isEmpty() && !hasUnrecorded && !isStuck;
  }

  private boolean isGone(Volume volume) {
    return seen.volume(volume.name()).filter(it -> !Json.terminating(it)).isEmpty();
  }

  /** The user may have protected a spare volume since it was recorded. */
  private Volume withCurrentPolicy(Volume volume) {
    return seen.volume(volume.name())
        .map(SwitchObjects::reclaimPolicy)
        .map(volume::withReclaimPolicy)
        .orElse(volume);
  }

  /** Any pod, even a completed one, keeps a PVC from being replaced, and so the set stopped. */
  private Stream<String> otherPodsOnClaims() {
    List<String> replaced =
        Stream.concat(seen.memberClaims(), seen.claims().stream().filter(state::owns))
            .map(Json::name)
            .toList();
    return seen.pods().stream()
        .filter(pod -> new PodObject(pod).claims().stream().anyMatch(replaced::contains))
        .map(Json::name)
        .filter(name -> seen.parts().noneMatch(it -> it.owns(name)));
  }

  /** Outside a switch, a PV that has lost its spare PVC may have been wiped or given away. */
  private void checkVolumes(Side side) {
    for (Volume volume : state.volumesOf(side)) {
      boolean isKept =
          state.phase().isMovingVolumes()
              || seen.claims().stream()
                  .filter(it -> state.owns(it) && !Json.terminating(it))
                  .flatMap(it -> seen.volumeOf(it).stream())
                  .anyMatch(it -> Json.name(it).equals(volume.name()));
      if (!isKept || isGone(volume)) {
        InPlaceReason why =
            side == Side.RESTORED
                ? InPlaceReason.RESTORED_VOLUME_GONE
                : InPlaceReason.PREVIOUS_VOLUME_GONE;
        throw new BlockedException(why.with(volume.name(), volume.claim()));
      }
    }
  }

  /** The next step of a switch that is moving volumes. */
  InPlaceStep next() {
    checkVolumes(state.goal());
    return switch (state.phase()) {
      case STOPPING ->
          recordVolumes()
              .or(this::retain)
              .or(this::fence)
              .or(() -> stop(seen.routers()))
              .or(() -> stop(seen.sets()))
              .orElseGet(this::saveStateMaps);
      case RESERVING ->
          replaceStateMaps()
              .or(this::reserve)
              .orElseGet(
                  () -> InPlaceStep.saving(state.in(Phase.BINDING), InPlaceReason.RESERVED.with()));
      case BINDING ->
          stopAgainOnWrongVolume()
              .or(this::reserve)
              .or(this::removeOldClaims)
              .or(this::bind)
              .or(this::resetPolicies)
              .or(this::start)
              .orElseGet(
                  () ->
                      InPlaceStep.saving(
                          state.in(Phase.STARTING),
                          InPlaceReason.STARTED.with(state.active().word())));
      case STAGING, READY, STARTING, SWITCHED, DISCARDING ->
          throw new IllegalStateException("no switch in phase " + state.phase());
    };
  }

  private Optional<InPlaceStep> recordVolumes() {
    List<Volume> all = new ArrayList<>(state.volumes());
    for (JsonNode claim : seen.memberClaims().toList()) {
      Optional<JsonNode> volume = seen.volumeOf(claim);
      if (volume.isEmpty()
          || all.stream().anyMatch(it -> it.name().equals(SwitchObjects.volumeName(claim)))) {
        continue;
      }
      if (Json.terminating(volume.get())) {
        throw new BlockedException(
            InPlaceReason.VOLUME_TERMINATING.with(
                SwitchObjects.volumeName(claim), Json.name(claim)));
      }
      boolean isSecond =
          state.volumesOf(state.active()).stream()
              .anyMatch(it -> it.claim().equals(Json.name(claim)));
      all.add(
          isSecond
              ? SwitchObjects.describe(
                  Side.UNEXPECTED, state.id() + all.size(), claim, volume.get())
              : SwitchObjects.describe(
                  state.active(), state.id(), withRollbacks(claim), volume.get()));
    }
    return Optional.of(InPlaceStep.saving(state.withVolumes(all), InPlaceReason.RECORDED.with()))
        .filter(_ -> all.size() > state.volumes().size());
  }

  /** A spare volume has no pod, so the report of its rollbacks is recorded with its PVC. */
  private JsonNode withRollbacks(JsonNode claim) {
    ObjectNode copy = claim.deepCopy().asObject();
    seen.podsOf(seen.sets())
        .filter(pod -> new PodObject(pod).claims().contains(Json.name(claim)))
        .flatMap(pod -> RollbackAnnotation.text(RollbackAnnotation.of(pod)).stream())
        .forEach(it -> Json.with(copy, "metadata", "annotations").put(Annotations.ROLLBACKS, it));
    return copy;
  }

  private Optional<InPlaceStep> retain() {
    return InPlaceStep.of(
        InPlaceReason.RETAINED.with(),
        existing()
            .map(this::object)
            .filter(it -> !SwitchObjects.reclaimPolicy(it).equals(SwitchObjects.RETAIN))
            .map(it -> SwitchObjects.setReclaimPolicy(it, SwitchObjects.RETAIN)));
  }

  private Optional<InPlaceStep> fence() {
    StepReason what = InPlaceReason.FENCING.with();
    List<JsonNode> live = seen.memberClaims().filter(it -> !Json.terminating(it)).toList();
    Map<String, Write> placeholders = new TreeMap<>();
    existing()
        .filter(it -> seen.claim(it.claim()).isEmpty())
        .forEach(
            it ->
                placeholders.put(
                    it.claim(), SwitchObjects.placeholder(seen.namespace(), it, object(it))));
    return InPlaceStep.of(what, placeholders.values().stream())
        .or(
            () ->
                InPlaceStep.of(
                    what,
                    live.stream()
                        .filter(it -> !SwitchObjects.hasFence(it))
                        .map(SwitchObjects::addFence)))
        .or(() -> InPlaceStep.of(what, live.stream().map(SwitchObjects::delete)));
  }

  /** A StatefulSet would stop its pods one by one, and not at all while several are unready. */
  private Optional<InPlaceStep> stop(List<MongoSet> sets) {
    StepReason what = InPlaceReason.STOPPING.with(sets.stream().map(MongoSet::name).toList());
    return InPlaceStep.of(
            what,
            sets.stream()
                .filter(it -> seen.statefulSet(it).replicas() > 0)
                .map(it -> new Write.Scale(it.name(), 0)))
        .or(
            () ->
                InPlaceStep.of(
                    what,
                    seen.podsOf(sets)
                        .filter(it -> !Json.terminating(it))
                        .map(it -> new Write.Delete(Kind.POD, it))))
        .or(
            () ->
                InPlaceStep.awaiting(
                    InPlaceReason.PODS_TERMINATING, seen.podsOf(sets).map(Json::name)));
  }

  /** A PVC that was terminating already can't get the finalizer. A placeholder follows it. */
  private InPlaceStep saveStateMaps() {
    InPlaceState saved =
        state.withActiveParts(
            state.partsOf(state.active()).stream()
                .map(
                    it ->
                        new Part(it.side(), it.name(), it.replicas(), it.revision(), stateOf(it))));
    return InPlaceStep.awaiting(
            InPlaceReason.CLAIMS_TERMINATING,
            seen.memberClaims().filter(it -> !SwitchObjects.hasFence(it)).map(Json::name))
        .orElse(
            InPlaceStep.saving(
                saved.withGoalActive().in(Phase.RESERVING), InPlaceReason.STOPPED.with()));
  }

  private Map<String, String> stateOf(Part part) {
    return Fields.strings(seen.stateMaps().getOrDefault(part.name(), Json.object()), "data");
  }

  /** Restored data has no state ConfigMap at first, so the sidecars adopt its replica set. */
  private Optional<InPlaceStep> replaceStateMaps() {
    return InPlaceStep.of(
        InPlaceReason.REPLACING_STATE.with(),
        state.partsOf(state.active()).stream()
            .filter(it -> !stateOf(it).equals(it.state()))
            .map(this::replaceStateMap));
  }

  private Write replaceStateMap(Part part) {
    JsonNode other = seen.stateMaps().get(part.name());
    if (other != null) {
      return new Write.Delete(Kind.CONFIG_MAP, other);
    }
    ObjectNode map =
        Meta.create(
            "v1", Kind.CONFIG_MAP.kind(), seen.namespace(), DeclaredSet.recordName(part.name()));
    Json.with(map, "metadata", "labels").put(WellKnownKeys.MANAGED_BY, "setkeeper");
    part.state().forEach(map.putObject("data")::put);
    return new Write.Create(Kind.CONFIG_MAP, map);
  }

  /** The phase {@code Available} shows that the volume controller has seen a reservation. */
  private Optional<InPlaceStep> reserve() {
    StepReason what =
        state.phase() == Phase.BINDING
            ? InPlaceReason.BINDING.with()
            : InPlaceReason.RESERVING.with();
    return InPlaceStep.of(what, existing().flatMap(it -> reservation(it).stream()))
        .or(
            () ->
                InPlaceStep.awaiting(
                    InPlaceReason.VOLUMES_PENDING,
                    existing()
                        .map(this::object)
                        .filter(
                            it ->
                                SwitchObjects.boundUid(it).isEmpty()
                                    && !SwitchObjects.isIn("Available", it))
                        .map(Json::name)));
  }

  /** A PVC that lost its PV before the switch was reversed binds again only by its UID. */
  private Optional<Write> reservation(Volume volume) {
    String name = state.claimOf(volume);
    Optional<JsonNode> claim = seen.liveClaim(name);
    Optional<String> uid =
        claim.filter(it -> SwitchObjects.volumeName(it).equals(volume.name())).map(Json::uid);
    String bound = SwitchObjects.boundUid(object(volume));
    boolean isReserved =
        Json.text(object(volume), "spec", "claimRef", "name").equals(name)
            && (bound.isEmpty()
                ? uid.isEmpty() || claim.filter(it -> SwitchObjects.isIn("Pending", it)).isPresent()
                : claim.map(Json::uid).equals(Optional.of(bound)));
    return isReserved
        ? Optional.empty()
        : Optional.of(SwitchObjects.reserve(object(volume), seen.namespace(), name, uid));
  }

  /** The StatefulSet's own PVC gets a new PV if the reserved one is smaller than its template. */
  private Optional<InPlaceStep> stopAgainOnWrongVolume() {
    return state.volumesOf(state.active()).stream()
        .filter(
            it ->
                seen.liveClaim(it.claim())
                    .map(SwitchObjects::volumeName)
                    .filter(name -> !name.isEmpty() && !name.equals(it.name()))
                    .isPresent())
        .findFirst()
        .map(
            it ->
                InPlaceStep.saving(
                    state.in(Phase.STOPPING), InPlaceReason.WRONG_VOLUME.with(it.claim())));
  }

  private Optional<InPlaceStep> removeOldClaims() {
    List<String> needed = existing().map(state::claimOf).toList();
    Stream<JsonNode> spare =
        seen.claims().stream()
            .filter(
                it -> state.owns(it) && !Json.terminating(it) && !needed.contains(Json.name(it)));
    return InPlaceStep.of(
        InPlaceReason.BINDING.with(),
        Stream.concat(
            spare.map(SwitchObjects::delete),
            seen.memberClaims().filter(SwitchObjects::hasFence).map(SwitchObjects::removeFence)));
  }

  private Optional<InPlaceStep> bind() {
    return InPlaceStep.of(
            InPlaceReason.BINDING.with(),
            existing()
                .filter(it -> seen.claim(state.claimOf(it)).isEmpty())
                .map(it -> SwitchObjects.create(seen.namespace(), state, it, object(it))))
        .or(
            () ->
                InPlaceStep.awaiting(
                    InPlaceReason.CLAIMS_PENDING,
                    existing()
                        .map(state::claimOf)
                        .filter(
                            name ->
                                seen.liveClaim(name)
                                    .filter(it -> SwitchObjects.isIn("Bound", it))
                                    .flatMap(seen::volumeOf)
                                    .isEmpty())));
  }

  private Optional<InPlaceStep> resetPolicies() {
    return InPlaceStep.of(
        InPlaceReason.POLICIES_RESET.with(),
        existing()
            .filter(it -> !SwitchObjects.reclaimPolicy(object(it)).equals(it.reclaimPolicy()))
            .map(it -> SwitchObjects.setReclaimPolicy(object(it), it.reclaimPolicy())));
  }

  private Optional<InPlaceStep> start() {
    List<String> stopped =
        seen.parts()
            .filter(it -> seen.statefulSet(it).replicas() < state.replicas(it.name()))
            .map(MongoSet::name)
            .toList();
    return InPlaceStep.of(
        InPlaceReason.STARTING.with(stopped),
        stopped.stream().map(it -> new Write.Scale(it, state.replicas(it))));
  }

  /** The loss of a volume that is not needed does not stop a switch. */
  private Stream<Volume> existing() {
    return state.volumes().stream().filter(it -> seen.volume(it.name()).isPresent());
  }

  private JsonNode object(Volume volume) {
    return seen.volume(volume.name()).orElseThrow();
  }
}
