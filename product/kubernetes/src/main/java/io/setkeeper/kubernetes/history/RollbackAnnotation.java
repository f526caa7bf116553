package io.setkeeper.kubernetes.history;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.vitals.RolledBackWrites;
import io.setkeeper.core.vitals.VolumeRollbacks;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.StoredJson;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** A member's rollbacks as JSON, in an annotation that only a pod with a rollback has. */
public final class RollbackAnnotation {
  private record Stored(String directory, List<RolledBackWrites> rollbacks) {
    Stored {
      rollbacks = List.copyOf(rollbacks);
    }
  }

  private RollbackAnnotation() {}

  /** The annotation's value; empty without a rollback. */
  public static Optional<String> text(VolumeRollbacks rollbacks) {
    if (rollbacks.all().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(Json.of(new Stored(rollbacks.directory(), rollbacks.all())).toString());
  }

  /** The rollbacks that a pod reports. */
  public static VolumeRollbacks of(JsonNode pod) {
    return parse(Meta.annotation(pod, Annotations.ROLLBACKS));
  }

  /** The rollbacks that the pod of this name reports. */
  public static VolumeRollbacks of(List<? extends JsonNode> pods, String name) {
    return pods.stream()
        .filter(it -> Json.name(it).equals(name))
        .findFirst()
        .map(RollbackAnnotation::of)
        .orElse(VolumeRollbacks.NONE);
  }

  /** The rollbacks in the annotation's value; none if it is empty or invalid. */
  public static VolumeRollbacks parse(String text) {
    return StoredJson.readWithDefaults(text, Stored.class)
        .map(it -> new VolumeRollbacks(it.directory(), it.rollbacks()))
        .orElse(VolumeRollbacks.NONE);
  }
}
