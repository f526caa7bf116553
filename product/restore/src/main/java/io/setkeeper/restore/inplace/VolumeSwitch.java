package io.setkeeper.restore.inplace;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.restore.InPlacePhase;
import io.setkeeper.core.restore.SwitchPlan;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.operations.storage.rescue.SpareVolume;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.inplace.InPlaceState.Part;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.restore.inplace.InPlaceState.Volume;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The adapter of {@link SwitchPlan}: it describes the Kubernetes objects to it, and turns its
 * decisions into writes. Pure.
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
    if (state.phase() == InPlacePhase.RESERVING) {
      return InPlaceStep.saving(next.withGoalActive(), what);
    }
    if (state.phase().isMovingVolumes()) {
      return InPlaceStep.saving(next.in(InPlacePhase.STOPPING), what);
    }
    // Members may have been added, replaced or resized since the last switch.
    InPlaceState current =
        next.withVolumes(
                state.volumes().stream()
                    .filter(it -> it.side() != state.active())
                    .map(this::withCurrentPolicy)
                    .map(it ->
                        state.phase().isBeforeSwitch()
                            ? new VolumeAttributes(state, seen).inherit(it)
                            : it)
                    .toList())
            .withActiveParts(
                seen.parts()
                    .map(seen::statefulSet)
                    .map(it ->
                        new Part(
                            state.active(),
                            it.name(),
                            it.replicas(),
                            it.updateRevision(),
                            Map.of())));
    return InPlaceStep.awaiting(InPlaceReason.VOLUMES_MOUNTED, otherPodsOnPvcs())
        .or(() ->
            InPlaceStep.awaiting(
                InPlaceReason.PVCS_HELD,
                seen.memberPvcs()
                    .filter(SwitchObjects::isHeld)
                    .map(Json::name)
                    .map(this::withFinalizers)))
        .orElse(InPlaceStep.saving(current.in(InPlacePhase.STOPPING), what));
  }

  /** A warning if other controllers can delay the replacement of the members' PVCs. */
  Optional<StepReason> finalizerWarning() {
    return Optional.of(
            seen.memberPvcs()
                .filter(it -> !SwitchObjects.foreignFinalizers(it).isEmpty())
                .map(Json::name)
                .map(this::withFinalizers)
                .toList())
        .filter(it -> !it.isEmpty())
        .map(InPlaceReason.FINALIZERS::with);
  }

  private String withFinalizers(String pvc) {
    List<String> foreign = seen.pvc(pvc).map(SwitchObjects::foreignFinalizers).orElse(List.of());
    return foreign.isEmpty() ? pvc : "%s (finalizer %s)".formatted(pvc, String.join(", ", foreign));
  }

  /** A switch that has lost a restored volume can only end by going back. */
  private boolean hasOnlyRestoredData() {
    boolean hasUnrecorded =
        state.active() == Side.PREVIOUS
            && seen.memberPvcs().anyMatch(it -> seen.volumeOf(it).isPresent());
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
  private Stream<String> otherPodsOnPvcs() {
    List<String> replaced =
        Stream.concat(seen.memberPvcs(), seen.pvcs().stream().filter(state::owns))
            .map(Json::name)
            .toList();
    return seen.pods().stream()
        .filter(pod -> new PodObject(pod).pvcs().stream().anyMatch(replaced::contains))
        .map(Json::name)
        .filter(name -> seen.parts().noneMatch(it -> it.owns(name)));
  }

  /**
   * Outside a switch, a PV that has lost its spare PVC may have been wiped or bound to another PVC.
   */
  private void checkVolumes(Side side) {
    for (Volume volume : state.volumesOf(side)) {
      boolean isKept =
          state.phase().isMovingVolumes()
              || seen.pvcs().stream()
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
  InPlaceStep next(InstantSource clock) {
    checkVolumes(state.goal());
    SwitchPlan.Step step =
        new SwitchPlan(
                state.phase(),
                existing().map(this::pv).toList(),
                seen.pvcs().stream().map(this::pvc).toList(),
                seen.parts().map(this::workload).toList())
            .next();
    return new InPlaceStep(reason(step), writes(step, clock).toList());
  }

  private SwitchPlan.Pv pv(Volume volume) {
    JsonNode object = object(volume);
    return new SwitchPlan.Pv(
        volume.name(),
        volume.claim(),
        state.pvcOf(volume),
        SwitchObjects.reclaimPolicy(object),
        volume.reclaimPolicy(),
        Json.text(object, "spec", "claimRef", "name"),
        SwitchObjects.boundUid(object),
        SwitchObjects.isIn("Available", object),
        volume.side() == state.active()
            && new VolumeAttributes(state, seen).differsFromTemplate(volume));
  }

  private SwitchPlan.Pvc pvc(JsonNode pvc) {
    SwitchPlan.Role other = state.owns(pvc) ? SwitchPlan.Role.SPARE : SwitchPlan.Role.OTHER;
    return new SwitchPlan.Pvc(
        Json.name(pvc),
        Json.uid(pvc),
        seen.isMemberPvc(pvc) ? SwitchPlan.Role.MEMBER : other,
        Json.text(pvc, "status", "phase"),
        SwitchObjects.volumeName(pvc),
        seen.volumeOf(pvc).isPresent(),
        Json.terminating(pvc),
        SwitchObjects.hasFence(pvc),
        SwitchObjects.isHeld(pvc));
  }

  private SwitchPlan.Workload workload(MongoSet set) {
    return new SwitchPlan.Workload(
        set.name(),
        seen.routers().contains(set),
        seen.statefulSet(set).replicas(),
        state.replicas(set.name()),
        seen.podsOf(List.of(set)).map(Json::name).toList(),
        seen.podsOf(List.of(set)).filter(it -> !Json.terminating(it)).map(Json::name).toList(),
        activeParts()
            .anyMatch(it -> it.name().equals(set.name()) && !stateOf(it).equals(it.state())));
  }

  private StepReason reason(SwitchPlan.Step step) {
    List<String> names = step.names();
    List<String> pvcs = names.stream().map(this::withFinalizers).toList();
    return switch (step.action()) {
      case RECORD_VOLUMES -> InPlaceReason.RECORDED.with();
      case RETAIN_VOLUMES -> InPlaceReason.RETAINED.with();
      case CREATE_PLACEHOLDERS, FENCE_PVCS, DELETE_PVCS -> InPlaceReason.FENCING.with();
      case SCALE_DOWN -> stopping(it -> names.contains(it.name()));
      case DELETE_PODS -> stopping(it -> it.owns(names.getFirst()));
      case AWAIT_PODS -> InPlaceReason.PODS_TERMINATING.with(names);
      case AWAIT_UNFENCED_PVCS -> InPlaceReason.PVCS_TERMINATING.with(pvcs);
      case AWAIT_HELD_PVCS -> InPlaceReason.PVCS_HELD.with(pvcs);
      case END_STOPPING -> InPlaceReason.STOPPED.with();
      case REPLACE_STATE -> InPlaceReason.REPLACING_STATE.with();
      case RESERVE_VOLUMES ->
          state.phase() == InPlacePhase.BINDING
              ? InPlaceReason.BINDING.with()
              : InPlaceReason.RESERVING.with();
      case AWAIT_VOLUMES -> InPlaceReason.VOLUMES_PENDING.with(names);
      case END_RESERVING -> InPlaceReason.RESERVED.with();
      case STOP_AGAIN -> InPlaceReason.WRONG_VOLUME.with(names.getFirst());
      case REPLACE_PVC, RELEASE_PVCS, BIND_VOLUMES -> InPlaceReason.BINDING.with();
      case AWAIT_PVCS -> InPlaceReason.PVCS_PENDING.with(pvcs);
      case RESET_POLICIES -> InPlaceReason.POLICIES_RESET.with();
      case SCALE_UP -> InPlaceReason.STARTING.with(names);
      case END_BINDING -> InPlaceReason.STARTED.with(state.active().word());
    };
  }

  /** The message names all routers, or all replica sets. */
  private StepReason stopping(Predicate<MongoSet> isStopped) {
    List<MongoSet> group =
        seen.routers().stream().anyMatch(isStopped) ? seen.routers() : seen.sets();
    return InPlaceReason.STOPPING.with(group.stream().map(MongoSet::name).toList());
  }

  private Stream<Write> writes(SwitchPlan.Step step, InstantSource clock) {
    List<String> names = step.names();
    Stream<Volume> volumes = existing().filter(it -> names.contains(it.name()));
    Stream<JsonNode> pvcs = names.stream().flatMap(it -> seen.pvc(it).stream());
    return switch (step.action()) {
      case RECORD_VOLUMES -> save(withVolumesOf(pvcs.toList(), clock.instant()));
      case RETAIN_VOLUMES ->
          volumes.map(it -> SwitchObjects.setReclaimPolicy(object(it), SwitchObjects.RETAIN));
      case CREATE_PLACEHOLDERS -> names.stream().map(this::placeholder);
      case FENCE_PVCS -> pvcs.map(SwitchObjects::addFence);
      case DELETE_PVCS -> pvcs.map(SwitchObjects::delete);
      case SCALE_DOWN -> names.stream().map(it -> new Write.Scale(it, 0));
      case DELETE_PODS ->
          seen.pods().stream()
              .filter(it -> names.contains(Json.name(it)))
              .map(it -> new Write.Delete(Kind.POD, it));
      case END_STOPPING -> save(withStateMaps().withGoalActive().in(InPlacePhase.RESERVING));
      case REPLACE_STATE ->
          activeParts().filter(it -> names.contains(it.name())).map(this::replaceStateMap);
      case RESERVE_VOLUMES -> volumes.map(this::reservation);
      case END_RESERVING -> save(state.in(InPlacePhase.BINDING));
      case STOP_AGAIN -> save(state.in(InPlacePhase.STOPPING));
      case REPLACE_PVC ->
          volumes.flatMap(it ->
              Stream.of(
                  SwitchObjects.removeFence(seen.pvc(it.claim()).orElseThrow()),
                  SwitchObjects.create(seen.namespace(), state, it, object(it))));
      case RELEASE_PVCS ->
          pvcs.map(it ->
              seen.isMemberPvc(it) ? SwitchObjects.removeFence(it) : SwitchObjects.delete(it));
      case BIND_VOLUMES ->
          volumes.map(it -> SwitchObjects.create(seen.namespace(), state, it, object(it)));
      case RESET_POLICIES ->
          volumes.map(it -> SwitchObjects.setReclaimPolicy(object(it), it.reclaimPolicy()));
      case SCALE_UP -> names.stream().map(it -> new Write.Scale(it, state.replicas(it)));
      case END_BINDING -> save(state.in(InPlacePhase.STARTING));
      case AWAIT_HELD_PVCS, AWAIT_PODS, AWAIT_UNFENCED_PVCS, AWAIT_VOLUMES, AWAIT_PVCS ->
          Stream.empty();
    };
  }

  private static Stream<Write> save(InPlaceState next) {
    return Stream.of(new Write.Save(next));
  }

  private InPlaceState withVolumesOf(List<JsonNode> pvcs, Instant now) {
    List<Volume> all = new ArrayList<>(state.volumes());
    for (JsonNode pvc : pvcs) {
      JsonNode volume = seen.volumeOf(pvc).orElseThrow();
      if (Json.terminating(volume)) {
        throw new BlockedException(
            InPlaceReason.VOLUME_TERMINATING.with(SwitchObjects.volumeName(pvc), Json.name(pvc)));
      }
      boolean isSecond =
          state.volumesOf(state.active()).stream()
              .anyMatch(it -> it.claim().equals(Json.name(pvc)));
      all.add(
          isSecond
              ? SwitchObjects.describe(Side.UNEXPECTED, state.id() + all.size(), pvc, volume)
              : SwitchObjects.describe(
                  state.active(),
                  state.id(),
                  SpareVolume.recorded(pvc, seen.podsBeside(Json.name(pvc)), now),
                  volume));
    }
    return state.withVolumes(all);
  }

  private Write placeholder(String pvc) {
    Volume volume = existing().filter(it -> it.claim().equals(pvc)).toList().getLast();
    return SwitchObjects.placeholder(seen.namespace(), volume, object(volume));
  }

  private InPlaceState withStateMaps() {
    return state.withActiveParts(
        activeParts()
            .map(it -> new Part(it.side(), it.name(), it.replicas(), it.revision(), stateOf(it))));
  }

  private Stream<Part> activeParts() {
    return state.partsOf(state.active()).stream();
  }

  private Map<String, String> stateOf(Part part) {
    return Fields.strings(seen.stateMaps().getOrDefault(part.name(), Json.object()), "data");
  }

  /** Restored data has no state ConfigMap at first, so the sidecars adopt its replica set. */
  private Write replaceStateMap(Part part) {
    JsonNode other = seen.stateMaps().get(part.name());
    if (other != null) {
      return new Write.Delete(Kind.CONFIG_MAP, other);
    }
    ObjectNode map =
        Meta.create(
            "v1", Kind.CONFIG_MAP.kind(), seen.namespace(), DeclaredSet.recordName(part.name()));
    Json.with(map, "metadata", "labels").put(WellKnownKeys.MANAGED_BY, "setkeeper");
    Json.with(map, "metadata", "annotations").put(WellKnownKeys.RELOADER_IGNORE, "true");
    part.state().forEach(map.putObject("data")::put);
    return new Write.Create(Kind.CONFIG_MAP, map);
  }

  private Write reservation(Volume volume) {
    String name = state.pvcOf(volume);
    Optional<String> uid =
        seen.livePvc(name)
            .filter(it -> SwitchObjects.volumeName(it).equals(volume.name()))
            .map(Json::uid);
    return SwitchObjects.reserve(object(volume), seen.namespace(), name, uid);
  }

  private Stream<Volume> existing() {
    return state.volumes().stream().filter(it -> seen.volume(it.name()).isPresent());
  }

  private JsonNode object(Volume volume) {
    return seen.volume(volume.name()).orElseThrow();
  }
}
