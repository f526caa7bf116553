package io.setkeeper.operations.storage.rescue;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.vitals.RolledBackWrites;
import io.setkeeper.kubernetes.history.RollbackAnnotation;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.mongodb.backup.BackupReport;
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
  /** An idle primary writes a no-op at least this often, so a complete archive ends no earlier. */
  private static final long IDLE_SECONDS = 30;

  /** A member's PVC with the annotations to record, from the pods of its replica set. */
  public static JsonNode recorded(JsonNode pvc, List<JsonNode> pods, Instant now) {
    ObjectNode copy = pvc.deepCopy().asObject();
    ObjectNode annotations = Json.with(copy, "metadata", "annotations");
    pods.stream()
        .filter(pod -> new PodObject(pod).pvcs().contains(Json.name(pvc)))
        .flatMap(pod -> RollbackAnnotation.text(RollbackAnnotation.of(pod)).stream())
        .forEach(it -> annotations.put(Annotations.ROLLBACKS, it));
    annotations.remove(List.of(Annotations.ARCHIVED_UNTIL, Annotations.RUNNING_UNTIL));
    if (pods.stream().anyMatch(it -> new PodObject(it).isReady())) {
      annotations.put(Annotations.RUNNING_UNTIL, Long.toString(now.getEpochSecond()));
    }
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
    second(Annotations.ARCHIVED_UNTIL)
        .flatMap(this::earlyEnd)
        .map(it -> RescueReason.SPARE_UNARCHIVED.with(Json.name(pvc), Instant.ofEpochSecond(it)))
        .ifPresent(losses::add);
    return losses;
  }

  private Optional<RolledBackWrites> lastRollback() {
    return RollbackAnnotation.parse(annotations.getOrDefault(Annotations.ROLLBACKS, ""))
        .lastWithFiles();
  }

  private Optional<Long> second(String annotation) {
    return Optional.ofNullable(annotations.get(annotation))
        .filter(it -> it.matches("\\d{1,12}"))
        .map(Long::parseLong);
  }

  /**
   * The end of this volume's archive, if later writes may be missing from it. The members archive
   * their last writes as they stop, so only the present members' report can show that this worked.
   *
   * @param archived its end when the switch began
   */
  private Optional<Long> earlyEnd(long archived) {
    Optional<Long> listed =
        SetBackups.report(pods.stream()).earlier().stream()
            .filter(it -> it.seconds().has(archived))
            .map(it -> it.seconds().to())
            .max(Long::compare);
    long end = listed.orElse(archived);
    boolean isExact = listed.isPresent() && second(Annotations.RUNNING_UNTIL).isPresent();
    boolean isEarly =
        isExact
            ? precedesSwitch(end)
            : end == archived && ReportText.hasStopped(new Window(end, end), Meta.created(pvc));
    return isEarly ? Optional.of(end) : Optional.empty();
  }

  /** Whether that report is needed, and the members have not read the repository yet. */
  boolean awaitsReport() {
    BackupReport report = SetBackups.report(pods.stream());
    return second(Annotations.ARCHIVED_UNTIL).filter(this::precedesSwitch).isPresent()
        && report.windows().isEmpty()
        && report.earlier().isEmpty();
  }

  private boolean precedesSwitch(long end) {
    return second(Annotations.RUNNING_UNTIL).filter(it -> end < it - IDLE_SECONDS).isPresent();
  }
}
