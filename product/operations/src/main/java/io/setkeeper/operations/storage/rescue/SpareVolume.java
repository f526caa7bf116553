package io.setkeeper.operations.storage.rescue;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.vitals.RolledBackWrites;
import io.setkeeper.kubernetes.history.RollbackAnnotation;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.status.backup.SetBackups;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A volume that an in-place restore has taken from its member. It has no pod, so what its pod
 * reported is recorded with its PVC at the switch.
 *
 * @param pod the name of the member's pod
 * @param annotations the recorded ones
 * @param pvc the one that has kept the volume since the switch
 * @param pods those that its replica set has now
 */
public record SpareVolume(
    String pod, Map<String, String> annotations, JsonNode pvc, List<JsonNode> pods) {
  /** A member's PVC with the annotations to record, from the pods of its replica set. */
  public static JsonNode recorded(JsonNode pvc, List<JsonNode> pods) {
    ObjectNode copy = pvc.deepCopy().asObject();
    ObjectNode annotations = Json.with(copy, "metadata", "annotations");
    pods.stream()
        .filter(pod -> new PodObject(pod).pvcs().contains(Json.name(pvc)))
        .flatMap(pod -> RollbackAnnotation.text(RollbackAnnotation.of(pod)).stream())
        .forEach(it -> annotations.put(Annotations.ROLLBACKS, it));
    annotations.remove(Annotations.ARCHIVED_UNTIL);
    SetBackups.report(pods.stream())
        .window()
        .ifPresent(it -> annotations.put(Annotations.ARCHIVED_UNTIL, Long.toString(it.to())));
    return copy;
  }

  /** What is known to be only on this volume. */
  List<StepReason> losses(RescueOptions options) {
    List<StepReason> losses = new ArrayList<>();
    SaveDirectory directory = options.directory().orElseGet(SaveDirectory::current);
    lastRollback()
        .filter(it -> !Files.isDirectory(directory.path().resolve(pod + RollbackFiles.suffix(it))))
        .map(it ->
            RescueReason.SPARE_NOT_SAVED.with(Json.name(pvc), directory.path(), it.sentence(pod)))
        .ifPresent(losses::add);
    Optional.ofNullable(annotations.get(Annotations.ARCHIVED_UNTIL))
        .filter(it -> it.matches("\\d{1,12}"))
        .map(Long::parseLong)
        .filter(this::hadStopped)
        .map(it -> RescueReason.SPARE_UNARCHIVED.with(Json.name(pvc), Instant.ofEpochSecond(it)))
        .ifPresent(losses::add);
    return losses;
  }

  private Optional<RolledBackWrites> lastRollback() {
    return RollbackAnnotation.parse(annotations.getOrDefault(Annotations.ROLLBACKS, ""))
        .lastWithFiles();
  }

  /** After a switch that took long, the earlier set's backups show that its last writes came. */
  private boolean hadStopped(long archived) {
    return ReportText.hasStopped(new Window(archived, archived), Meta.created(pvc))
        && SetBackups.report(pods.stream()).earlier().stream()
            .noneMatch(it -> it.seconds().has(archived + 1));
  }
}
