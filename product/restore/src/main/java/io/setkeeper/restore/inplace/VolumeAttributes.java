package io.setkeeper.restore.inplace;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.restore.inplace.InPlaceState.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the user has set on the members' PVCs and PVs, beyond the claim template. Pure.
 *
 * <p>A VolumeAttributesClass is set only after the switch. Kubernetes binds no PV to a PVC with
 * another class, so a StatefulSet that is scaled up during the switch would get an empty volume.
 */
record VolumeAttributes(InPlaceState state, ObservedRestore seen) {
  private static final String CLASS = "volumeAttributesClassName";

  /** The annotations that describe one volume or its data. */
  private static final Pattern NOT_INHERITED =
      Pattern.compile("((pv|volume|volume\\.beta)\\.kubernetes|setkeeper)\\.io/.*");

  /** Gives a restored volume the labels, the annotations and the protection of its member's. */
  Volume inherit(Volume restored) {
    Optional<JsonNode> pvc = seen.pvc(restored.claim());
    Map<String, String> labels = new TreeMap<>(restored.labels());
    Map<String, String> annotations = new TreeMap<>();
    pvc.ifPresent(it -> labels.putAll(Meta.labels(it)));
    pvc.ifPresent(it -> annotations.putAll(Fields.strings(it, "metadata", "annotations")));
    annotations.keySet().removeIf(NOT_INHERITED.asMatchPredicate());
    restored.annotations().forEach(annotations::putIfAbsent);
    String policy =
        pvc.flatMap(seen::volumeOf)
            .map(SwitchObjects::reclaimPolicy)
            .filter(SwitchObjects.RETAIN::equals)
            .orElse(restored.reclaimPolicy());
    return new Volume(
        restored.side(),
        restored.name(),
        policy,
        restored.claim(),
        restored.spareClaim(),
        restored.size(),
        labels,
        annotations);
  }

  /** Whether Kubernetes would not bind a volume to the PVC that its StatefulSet creates. */
  boolean differsFromTemplate(Volume volume) {
    return seen.volume(volume.name()).stream()
        .anyMatch(pv ->
            templates(volume.claim())
                .anyMatch(it ->
                    !Json.text(it, "spec", CLASS).equals(Json.text(pv, "spec", CLASS))
                        || !SwitchObjects.fits(SwitchObjects.request(it), pv)));
  }

  private Stream<ObjectNode> templates(String pvc) {
    return seen.sets().stream()
        .filter(set -> set.ownsPvc(pvc))
        .flatMap(set ->
            seen.statefulSet(set).claimTemplates().stream()
                .filter(it -> pvc.startsWith(Json.name(it) + "-" + set.name() + "-")));
  }

  /**
   * The warnings about volumes that differ from the members' current ones, or from the template.
   */
  List<StepReason> warnings(Side goal) {
    List<StepReason> warnings = new ArrayList<>();
    for (Volume volume : state.volumesOf(goal)) {
      Optional<String> from = field(seen.pvc(volume.claim()), "storageClassName");
      Optional<String> to = field(seen.volume(volume.name()), "storageClassName");
      if (from.isPresent() && to.isPresent() && !from.equals(to)) {
        warnings.add(InPlaceReason.OTHER_CLASS.with(volume.claim(), from.get(), to.get()));
      }
    }
    List<String> unlike =
        state.volumesOf(goal).stream()
            .filter(this::differsFromTemplate)
            .map(Volume::claim)
            .toList();
    if (!unlike.isEmpty()) {
      warnings.add(InPlaceReason.UNLIKE_TEMPLATE.with(unlike));
    }
    return warnings;
  }

  /**
   * The patches that complete the members' PVCs after a switch. One that the StatefulSet has
   * created has only the template's labels and annotations.
   */
  List<Write.Patch> patches() {
    return state.volumesOf(state.active()).stream()
        .flatMap(volume -> seen.livePvc(volume.claim()).flatMap(it -> patch(volume, it)).stream())
        .toList();
  }

  private Optional<Write.Patch> patch(Volume volume, JsonNode pvc) {
    ObjectNode patch = Json.object();
    Map.of("labels", volume.labels(), "annotations", volume.annotations())
        .forEach((field, wanted) -> {
          if (!Fields.matches(wanted, Fields.strings(pvc, "metadata", field))) {
            wanted.forEach(Json.with(patch, "metadata", field)::put);
          }
        });
    // Volumes that were in use before have the class that the user left them with.
    if (!state.hasReturned()) {
      state.volumesOf(Side.PREVIOUS).stream()
          .filter(it -> it.claim().equals(volume.claim()))
          .flatMap(it -> field(seen.volume(it.name()), CLASS).stream())
          .filter(it -> !it.equals(Json.text(pvc, "spec", CLASS)))
          .forEach(it -> Json.with(patch, "spec").put(CLASS, it));
    }
    return Optional.of(new Write.Patch(Kind.PERSISTENT_VOLUME_CLAIM, volume.claim(), patch))
        .filter(_ -> !patch.isEmpty());
  }

  private static Optional<String> field(Optional<JsonNode> object, String name) {
    return object.flatMap(it -> Fields.optional(it, "spec", name));
  }
}
