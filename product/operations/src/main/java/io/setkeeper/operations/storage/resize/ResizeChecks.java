package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.ResizeState;
import io.setkeeper.engine.RollOutChecks;
import io.setkeeper.engine.standby.SiteProgress;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.template.PodTemplate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * What must hold before the volumes of a set are changed. Pure.
 *
 * @param storageClass finds a StorageClass by its name
 */
record ResizeChecks(
    MemberVolumes volumes, Function<String, Optional<? extends JsonNode>> storageClass) {

  /**
   * What keeps the volumes from growing.
   *
   * @param request the request, which the user can repeat for new volumes
   */
  List<StepReason> obstaclesToGrowth(StepReason request) {
    DesiredVolume wanted = volumes.wanted();
    if (wanted.storageClass().isPresent()) {
      return List.of(VolumeReason.CLASS_IS_FIXED.with(request));
    }
    List<StepReason> found = new ArrayList<>();
    for (JsonNode pvc : volumes.ofPods()) {
      Quantity size = Pvcs.requested(pvc);
      if (size.compareTo(wanted.size()) > 0) {
        return List.of(VolumeReason.CANT_SHRINK.with(Json.name(pvc), size, request));
      }
      if (size.compareTo(wanted.size()) < 0 && found.isEmpty() && !mayGrow(pvc)) {
        found.add(cantGrow(pvc, request));
      }
    }
    return List.copyOf(found);
  }

  /** The refusal of a PVC whose StorageClass does not let it grow. */
  static StepReason cantGrow(JsonNode pvc, StepReason request) {
    Optional<String> name = classOf(pvc);
    return VolumeReason.CANT_GROW.with(
        name.isPresent() ? name.get() : VolumeReason.NO_CLASS.with(), request);
  }

  private static Optional<String> classOf(JsonNode pvc) {
    return PvcStorageClasses.of(pvc).filter(name -> !name.isEmpty());
  }

  private boolean mayGrow(JsonNode pvc) {
    return classOf(pvc)
        .flatMap(storageClass)
        .filter(found -> Fields.flag(found, "allowVolumeExpansion"))
        .isPresent();
  }

  /**
   * What keeps the members from moving onto new volumes.
   *
   * @param sync empty if the primary does not report the size of its data
   */
  List<StepReason> obstaclesToRenewal(PodTemplate template, Optional<InitialSync> sync) {
    List<StepReason> found = new ArrayList<>();
    // A member that is moving may be what the switch waits for.
    if (volumes
        .set()
        .ordinals()
        .noneMatch(it -> volumes.set().isMarked(it, OperationKind.VOLUME_REPLACEMENT))) {
      SiteProgress.unfinished(OperationKind.VOLUME_REPLACEMENT, volumes.set())
          .ifPresent(found::add);
    }
    volumes
        .wanted()
        .storageClass()
        .filter(name -> storageClass.apply(name).isEmpty())
        .ifPresent(name -> found.add(VolumeReason.UNKNOWN_CLASS.with(name)));
    if (volumes.set().view().claimTemplates().size() > 1) {
      found.add(VolumeReason.SEVERAL_VOLUMES.with());
    }
    members().ifPresent(found::add);
    RollOutChecks.obstacles(volumes.set(), template)
        .forEach(why -> found.add(VolumeReason.UNSAFE_REPLACEMENT.with(why)));
    sync.ifPresent(it -> found.addAll(it.obstacles(volumes.wanted().size())));
    return List.copyOf(found);
  }

  /** A vote that this change has taken comes back, so it counts. No time matters here. */
  private Optional<StepReason> members() {
    ResizeState state = volumes.forPlan(Instant.EPOCH);
    if (state.members().isEmpty()) {
      return Optional.empty(); // the plan waits for a primary
    }
    return state.members().stream()
        .filter(it -> it.arbiterOnly() && !volumes.set().isStandby())
        .findFirst()
        .map(arbiter -> VolumeReason.HAS_ARBITER.with(arbiter.host()))
        .or(() ->
            state.replicas().stream()
                .filter(replica -> replica.member().isEmpty())
                .findFirst()
                .map(replica -> VolumeReason.NOT_IN_CONFIG.with(replica.pod())))
        .or(() ->
            state.tooFewVoters(
                it -> VoteHold.isOn(volumes.set(), it.ordinal()) || volumes.set().isStandby()))
        .or(() -> state.noSuccessor(this::isStillToMove))
        .or(() -> ConfigOnlySettings.obstacle(volumes));
  }

  private boolean isStillToMove(ResizeState.Replica replica) {
    return volumes.renewing().stream()
        .anyMatch(it -> it.ordinal() == replica.ordinal() && !it.fits());
  }
}
