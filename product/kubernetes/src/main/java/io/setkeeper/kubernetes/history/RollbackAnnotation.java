package io.setkeeper.kubernetes.history;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.vitals.RolledBackWrites;
import io.setkeeper.core.vitals.VolumeRollbacks;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A member's rollbacks as JSON, in an annotation that only a pod with a rollback has. */
public final class RollbackAnnotation {

  private RollbackAnnotation() {}

  /** The annotation's value; empty without a rollback. */
  public static Optional<String> text(VolumeRollbacks rollbacks) {
    ObjectNode json = Json.object().put("directory", rollbacks.directory());
    rollbacks.all().forEach(it -> put(Json.list(json, "rollbacks").addObject(), it));
    return Optional.of(json.toString()).filter(_ -> !rollbacks.all().isEmpty());
  }

  private static void put(ObjectNode json, RolledBackWrites writes) {
    json.put("at", writes.at().toString()).put("lastWrite", writes.lastWrite().toString());
    json.put("inserts", writes.inserts()).put("updates", writes.updates());
    json.put("deletes", writes.deletes()).put("commands", writes.commands());
    writes.namespaces().forEach(json.putArray("namespaces")::add);
    json.put("hasFiles", writes.hasFiles());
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
    try {
      JsonNode json = Json.MAPPER.readTree(text);
      return new VolumeRollbacks(
          Json.text(json, "directory"),
          Fields.objects(json, "rollbacks").stream().map(RollbackAnnotation::writes).toList());
    } catch (JacksonException | DateTimeException _) {
      return VolumeRollbacks.NONE;
    }
  }

  private static RolledBackWrites writes(JsonNode json) {
    return new RolledBackWrites(
        Instant.parse(Json.text(json, "at")),
        Instant.parse(Json.text(json, "lastWrite")),
        Json.number(json, 0, "inserts"),
        Json.number(json, 0, "updates"),
        Json.number(json, 0, "deletes"),
        Json.number(json, 0, "commands"),
        Fields.texts(json, "namespaces"),
        Fields.flag(json, "hasFiles"));
  }
}
