package io.setkeeper.operations.storage.replace;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.ReplaceState;
import io.setkeeper.core.plan.storage.ReplaceStep;
import io.setkeeper.engine.ToleranceNotes;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.operations.storage.rescue.VolumeRescue;
import io.setkeeper.operations.storage.resize.ConfigOnlySettings;
import io.setkeeper.operations.storage.resize.InitialSync;
import io.setkeeper.operations.storage.resize.VolumeReason;
import io.setkeeper.operations.storage.resize.VoteHold;
import io.setkeeper.remote.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The description of a replacement: its steps, what Kubernetes' objects put in its way, and what a
 * person should know. Pure.
 *
 * @param sync empty if the primary does not report the size of its data
 * @param canFollow whether another node can mount the volumes; empty if that is not known
 */
record ReplacePlan(
    MemberObjects member,
    ReplaceState state,
    Optional<InitialSync> sync,
    Optional<Boolean> canFollow) {

  /** What a step does; empty if it changes only the stored progress. */
  Optional<StepReason> of(ReplaceStep step) {
    String pod = member.name();
    return switch (step) {
      case TAKE_VOTE ->
          Optional.of(
              (state.isPrimary()
                      ? VolumeReason.TAKE_PRIMARY_VOTE
                      : VolumeReason.TAKE_VOTE.on(member.set()))
                  .with(pod));
      case DELETE_VOLUME ->
          sync.flatMap(it -> it.seed().renewal(pod))
              .or(() -> Optional.of(VolumeReason.RENEW.with(pod)));
      case FORCE_DELETE_POD -> member.node().map(it -> ReplaceReason.FORCE_DELETE.with(pod, it));
      case RETURN_VOTE -> Optional.of(VolumeReason.RETURN_VOTE.on(member.set()).with(pod));
      case END -> Optional.empty();
    };
  }

  /** What keeps the replacement from beginning, beside what the members report. */
  List<StepReason> obstacles(ReplaceRequest request) {
    List<StepReason> found = new ArrayList<>();
    if (member.seemsCutOff() && canFollow.orElse(true) && !request.discardsVolume()) {
      ReplaceReason reason =
          canFollow.isPresent() ? ReplaceReason.VOLUME_CAN_FOLLOW : ReplaceReason.VOLUME_UNKNOWN;
      found.add(reason.with(member.name(), member.node().orElseThrow()));
    }
    member
        .unreadyLowerPod()
        .ifPresent(
            other -> found.add(ReplaceReason.LOWER_POD_NOT_READY.with(member.name(), other)));
    state
        .member()
        .filter(it -> it.voting() && !VoteHold.isInForce(member.set(), member.ordinal()))
        .flatMap(it -> ConfigOnlySettings.obstacle(member.set(), member.ordinal(), it))
        .ifPresent(found::add);
    sync.ifPresent(it -> found.addAll(obstacles(it)));
    return List.copyOf(found);
  }

  /** Of several volumes, the largest is taken for that of the data. */
  private List<StepReason> obstacles(InitialSync copy) {
    Quantity size =
        ExpandedStorage.of(member.set().statefulSet())
            .map(ExpandedStorage::size)
            .orElseGet(() -> InitialSync.largest(member.set().view().claimTemplates()));
    return copy.data().fitsInto(size.bytes())
        ? copy.obstacles(size)
        : List.of(ReplaceReason.TEMPLATE_TOO_SMALL.with(Quantity.of(copy.data().bytes()), size));
  }

  /** What a person should know before the next step. */
  List<StepReason> notes(ToleranceNotes tolerance) {
    List<StepReason> notes =
        new ArrayList<>(state.stage() == ReplaceState.Stage.RENEWED ? List.of() : notes());
    notes.addAll(
        tolerance.whileReplacing(List.of(member.ordinal()), it -> VoteHold.isOn(member.set(), it)));
    return List.copyOf(notes);
  }

  /** What a person should know before the volume is deleted. */
  private List<StepReason> notes() {
    List<StepReason> notes = new ArrayList<>();
    notes.addAll(VolumeRescue.unknown(member.set(), List.of(member.name())));
    sync.flatMap(it -> it.seed().note()).ifPresent(notes::add);
    sync.filter(it -> it.seed().time().isEmpty())
        .ifPresent(it ->
            notes.add(
                ReplaceReason.SYNC_ESTIMATE.with(
                    member.name(), Quantity.of(it.data().bytes()), it.time())));
    for (String node : member.node().stream().toList()) {
      if (state.isKubeletSilent() || member.seemsCutOff()) {
        notes.add(ReplaceReason.NODE_MAY_RUN.with(node));
      } else {
        boolean isLocal = !canFollow.orElse(false);
        notes.add((isLocal ? ReplaceReason.SAME_NODE : ReplaceReason.NOT_LOCAL).with(node));
      }
    }
    member.pvcs().forEach(pvc -> lostAttributes(pvc).ifPresent(notes::add));
    return List.copyOf(notes);
  }

  /** The class and the labels that a PVC has beyond its template, as a patch for its successor. */
  private Optional<StepReason> lostAttributes(JsonNode pvc) {
    JsonNode template =
        member.set().view().claimTemplates().stream()
            .filter(it -> Json.name(pvc).equals(Json.name(it) + "-" + member.name()))
            .findFirst()
            .orElseGet(Json::object);
    ObjectNode patch = Json.object();
    String field = "volumeAttributesClassName";
    Fields.optional(pvc, "spec", field)
        .filter(it -> !it.equals(Json.text(template, "spec", field)))
        .ifPresent(it -> Json.with(patch, "spec").put(field, it));
    Meta.labels(pvc)
        .forEach((key, value) -> {
          if (!value.equals(Meta.labels(template).get(key))
              && !member.set().view().selector().containsKey(key)
              && !key.contains(Annotations.PREFIX)) {
            Json.with(patch, "metadata", "labels").put(key, value);
          }
        });
    return Optional.of(
            ReplaceReason.ATTRIBUTES_LOST.with(Json.name(pvc), ShellWord.of(patch.toString())))
        .filter(_ -> !patch.isEmpty());
  }
}
