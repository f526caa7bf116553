package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.history.History;
import io.setkeeper.history.LaneState;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.live.ServerFields;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The problem of a StatefulSet that is scaled to zero, and the size that starts it as it was. Pure.
 */
public final class StoppedSets {
  private static final int USUAL_MEMBERS = 3;

  private StoppedSets() {}

  /**
   * The history knows the last members. The manifest may be older than the last scaling, and PVCs
   * outlive their members, so these come after it.
   */
  static Diagnostic of(
      JsonNode statefulSet, History history, List<Pvc> pvcs, RemedyCommands commands) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    IntStream members =
        history.lanes().keySet().stream()
            .filter(member -> history.lane(member).state() != LaneState.ABSENT)
            .flatMapToInt(member -> StatefulSetObject.ordinal(member, set.name()).stream());
    int replicas =
        covering(members, set)
            .or(() -> appliedReplicas(statefulSet))
            .or(() -> covering(pvcs.stream().mapToInt(Pvc::ordinal), set))
            .orElse(USUAL_MEMBERS);
    String object = "statefulset/" + set.name();
    return StatusCode.STOPPED.error(
        object,
        "it is stopped: it has 0 replicas, so no member runs",
        "Start %s: %s"
            .formatted(
                set.name(), commands.setkeeper("scale", object + " --replicas=" + replicas)));
  }

  private static Optional<Integer> covering(IntStream ordinals, StatefulSetObject set) {
    return ordinals
        .mapToObj(it -> it + 1 - set.firstOrdinal())
        .filter(it -> it > 0)
        .max(Comparator.naturalOrder());
  }

  /** The replicas in the manifest that kubectl has applied last; empty if unknown or zero. */
  public static Optional<Integer> appliedReplicas(JsonNode statefulSet) {
    try {
      JsonNode applied =
          Json.MAPPER.readTree(Meta.annotation(statefulSet, ServerFields.LAST_APPLIED));
      return Optional.of(Fields.number(applied, 0, "spec", "replicas")).filter(it -> it > 0);
    } catch (JacksonException notJson) {
      return Optional.empty();
    }
  }
}
