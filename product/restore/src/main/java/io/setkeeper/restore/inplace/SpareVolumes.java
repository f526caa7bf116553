package io.setkeeper.restore.inplace;

import io.setkeeper.core.restore.InPlacePhase;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.operations.storage.rescue.SpareVolume;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.restore.inplace.InPlaceState.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The steps for the volumes that the members don't use: those of the staging pods before a switch,
 * and those of the other side after it. Pure.
 *
 * <p>Only objects with the restore's label are deleted, and a member's PVC never has it.
 */
record SpareVolumes(InPlaceState state, ObservedRestore seen) {

  /** Records the volumes that the staging pods have filled. */
  InPlaceStep recordStaged() {
    List<Volume> volumes = new ArrayList<>();
    for (MongoSet set : seen.sets()) {
      StatefulSetObject members = seen.statefulSet(set);
      for (ObjectNode template : members.claimTemplates()) {
        for (String pod : StagingSet.pods(set, state)) {
          String name = Json.name(template) + "-" + pod;
          Optional<JsonNode> volume = seen.livePvc(name).flatMap(seen::volumeOf);
          if (volume.isEmpty()) {
            return new InPlaceStep(InPlaceReason.PVCS_PENDING.with(name), List.of());
          }
          ObjectNode pvc = seen.pvc(name).orElseThrow().deepCopy().asObject();
          ObjectNode metadata =
              Json.with(pvc, "metadata")
                  .put("name", Json.name(template) + "-" + StagingSet.member(set, pod));
          ObjectNode labels = metadata.putObject("labels");
          Meta.labels(template).forEach(labels::put);
          members.selector().forEach(labels::put);
          volumes.add(SwitchObjects.describe(Side.RESTORED, state.id(), pvc, volume.get()));
        }
      }
    }
    return InPlaceStep.saving(
        state.withVolumes(volumes).in(InPlacePhase.READY), InPlaceReason.VERIFIED.with());
  }

  /** Deletes the staging StatefulSets. Their PVCs stay. */
  Optional<InPlaceStep> removeStaging() {
    return InPlaceStep.of(
            InPlaceReason.STAGING_REMOVED.with(),
            own(seen.statefulSets()).map(it -> new Write.Delete(Kind.STATEFUL_SET, it)))
        .or(() ->
            InPlaceStep.awaiting(
                InPlaceReason.PODS_TERMINATING,
                seen.pods().stream().filter(state::owns).map(Json::name)));
  }

  List<String> pvcs() {
    return own(seen.pvcs()).map(Json::name).toList();
  }

  /** The PVs that Kubernetes keeps when those PVCs are deleted. */
  List<String> retained() {
    return own(seen.pvcs())
        .flatMap(it -> seen.volumeOf(it).stream())
        .filter(it -> SwitchObjects.reclaimPolicy(it).equals(SwitchObjects.RETAIN))
        .map(Json::name)
        .toList();
  }

  /** The recorded volumes of those PVCs, until their deletion has begun. */
  List<SpareVolume> recorded() {
    List<SpareVolume> found = new ArrayList<>();
    for (Volume volume :
        state.phase() == InPlacePhase.DISCARDING ? List.<Volume>of() : state.volumes()) {
      String claim = volume.claim();
      for (MongoSet set : seen.sets().stream().filter(it -> it.ownsPvc(claim)).toList()) {
        String pod = set.name() + claim.substring(claim.lastIndexOf('-'));
        own(seen.pvcs())
            .filter(it -> Json.name(it).equals(state.pvcOf(volume)))
            .forEach(it ->
                found.add(new SpareVolume(pod, volume.annotations(), it, seen.podsBeside(claim))));
      }
    }
    return found;
  }

  /** The next step that removes the restore. */
  InPlaceStep discard() {
    if (state.phase().isMovingVolumes()) {
      throw new BlockedException(InPlaceReason.SWITCH_UNFINISHED.with());
    }
    if (state.phase() != InPlacePhase.DISCARDING) {
      return InPlaceStep.saving(state.in(InPlacePhase.DISCARDING), InPlaceReason.DISCARDING.with());
    }
    return removeStaging()
        .or(() ->
            InPlaceStep.of(
                InPlaceReason.PVCS_DELETED.with(pvcs()),
                own(seen.pvcs()).map(SwitchObjects::delete)))
        .orElse(
            new InPlaceStep(
                InPlaceReason.FINISHED.with(state.active().word()), List.of(new Write.Forget())));
  }

  private Stream<JsonNode> own(List<JsonNode> objects) {
    return objects.stream().filter(it -> state.owns(it) && !Json.terminating(it));
  }
}
