package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.json.StatusConditions;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The next step for a problem whose remedy the user has already applied. Pure. */
public record AppliedRemedies(SetObjects set, RemedyCommands commands) {
  /** The same problem or warning, with the next step as its remedy if there is one. */
  public Diagnostic update(Diagnostic problem) {
    if (problem.code() == StatusCode.PVC_UNBOUND) {
      return newStorageClass(problem.object()).map(problem::withRemedy).orElse(problem);
    }
    return set.pods().stream()
        .filter(it -> SetObjects.name(it).equals(problem.object()))
        .flatMap(it -> nextStep(problem, new PodObject(it)).stream())
        .findFirst()
        .map(problem::withRemedy)
        .orElse(problem);
  }

  private Optional<String> nextStep(Diagnostic problem, PodObject pod) {
    return switch (problem.code()) {
      case ExitReason.DISK_FULL -> expansion(pod).or(() -> expandedSinceCrash(problem, pod));
      case StatusCode.DISK_FULL, StatusCode.DISK_FILLING -> expansion(pod);
      case ExitReason.DAMAGED_DATA, ExitReason.DISK_FAILURE -> replacement(pod, " --initial-sync");
      case StatusCode.MEMBER_TOO_STALE, StatusCode.NODE_FAILED -> replacement(pod, "");
      case ExitReason.MEMORY, ExitReason.OOM_KILLED ->
          changed(
              problem,
              pod,
              "memory limit or the options",
              "/resources/limits/memory",
              "/command",
              "/args");
      case ExitReason.DATA_VERSION, ExitReason.PROCESSOR, StatusCode.IMAGE_PULL_FAILED ->
          changed(problem, pod, "image", "/image");
      case ExitReason.OPTIONS, ExitReason.PORT ->
          changed(problem, pod, "options", "/command", "/args");
      case StatusCode.PROBE_FAILED -> changed(problem, pod, "probe", "/readinessProbe");
      case StatusCode.CONTAINER_CANNOT_RUN, StatusCode.POD_UNSCHEDULABLE ->
          newTemplate(problem, pod);
      case ExitReason _ -> newTemplate(problem, pod);
      default -> Optional.empty();
    };
  }

  /** The step after a change of these fields of the container in the pod template. */
  private Optional<String> changed(
      Diagnostic problem, PodObject pod, String what, String... fields) {
    List<Container> running = pod.template(ConfigMaps.NONE).allContainers();
    boolean isChanged =
        PodTemplate.of(set.statefulSet()).allContainers().stream()
            .filter(it -> problem.container().map(it.name()::equals).orElse(true))
            .anyMatch(it -> running.stream().anyMatch(old -> differ(old, it, fields)));
    if (!isChanged || !isOutdated(pod)) {
      return Optional.empty();
    }
    return Optional.of(
        "This pod was created before the change of the %s in %s. Replace it: %s"
            .formatted(what, set.name(), delete(pod)));
  }

  private static boolean differ(Container old, Container wanted, String... fields) {
    return old.name().equals(wanted.name())
        && Stream.of(fields).anyMatch(it -> !old.tree().at(it).equals(wanted.tree().at(it)));
  }

  /** Any field may correct these causes, so the first remedy stays as the alternative. */
  private Optional<String> newTemplate(Diagnostic problem, PodObject pod) {
    if (!isOutdated(pod)) {
      return Optional.empty();
    }
    return Optional.of(
        "This pod was created before the last change of %s. If that corrects the cause, replace the pod: %s\nOtherwise: %s"
            .formatted(set.name(), delete(pod), problem.remedy()));
  }

  /** Whether a successor would get another template. A rollout waits for a pod that is unready. */
  private boolean isOutdated(PodObject pod) {
    StatefulSetObject owner = new StatefulSetObject(set.statefulSet());
    int partition =
        Fields.number(owner.tree(), 0, "spec", "updateStrategy", "rollingUpdate", "partition");
    return owner.isSeenByController()
        && !pod.revision().equals(owner.updateRevision())
        && ordinal(pod) - owner.firstOrdinal() >= partition;
  }

  /** A PVC keeps its class. Only one that is still pending is sure to have no data. */
  private Optional<String> newStorageClass(String object) {
    for (JsonNode pod : set.pods()) {
      for (JsonNode template : new StatefulSetObject(set.statefulSet()).claimTemplates()) {
        String name = Json.name(template) + "-" + Json.name(pod);
        Optional<String> wanted = PvcStorageClasses.of(template);
        if (object.equals("persistentvolumeclaim/" + name)
            && wanted.isPresent()
            && set.pvcs().stream()
                .filter(it -> Json.name(it).equals(name) && isPending(it))
                .anyMatch(it -> !PvcStorageClasses.of(it).equals(wanted))) {
          return Optional.of(
              "This PVC was created before the change of the StorageClass in %s, and has no volume. Replace it: %s"
                  .formatted(
                      set.name(),
                      commands.kubectl("delete pvc/%s %s".formatted(name, SetObjects.name(pod)))));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isPending(JsonNode pvc) {
    return Json.text(pvc, "status", "phase").equals("Pending")
        && Json.text(pvc, "spec", "volumeName").isEmpty();
  }

  private Optional<String> replacement(PodObject pod, String options) {
    if (Meta.annotation(set.statefulSet(), Annotations.REPLACED_MEMBER + ordinal(pod)).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "Its replacement has begun. If no command is running, continue it: "
            + commands.setkeeper("replace", "pod/" + pod.name() + options));
  }

  private Optional<String> expansion(PodObject pod) {
    return pvcs(pod).filter(AppliedRemedies::isExpanding).findFirst().map(it -> expansion(pod, it));
  }

  private String expansion(PodObject pod, JsonNode pvc) {
    String begun = "The expansion of the PVC %s is requested".formatted(Json.name(pvc));
    Optional<Diagnostic> failure = PvcProblems.ofGrowth(set, pvc);
    if (failure.isPresent()) {
      return "%s, but %s\n%s".formatted(begun, failure.get().cause(), failure.get().remedy());
    }
    return StatusConditions.find(pvc, "FileSystemResizePending").isPresent()
        ? "%s. If its file system has not grown in a few minutes, restart the pod: %s"
            .formatted(begun, delete(pod))
        : "%s. Its Events show the progress: %s"
            .formatted(begun, commands.kubectl("describe pvc " + Json.name(pvc)));
  }

  private static boolean isExpanding(JsonNode pvc) {
    long requested = Pvcs.requested(pvc).bytes();
    return Quantity.parse(Json.text(pvc, "status", "capacity", "storage"))
        .filter(it -> it.bytes() < requested)
        .isPresent();
  }

  /** The kubelet waits for up to five minutes before it starts a crashed container again. */
  private Optional<String> expandedSinceCrash(Diagnostic problem, PodObject pod) {
    JsonNode status = problem.container().flatMap(pod::status).orElseGet(Json::object);
    String state = Json.has(status, "state", "terminated") ? "state" : "lastState";
    Instant crash = ObjectEvent.parse(Json.text(status, state, "terminated", "finishedAt"));
    return pvcs(pod)
        .filter(it -> expandedAt(it).isAfter(crash))
        .findFirst()
        .map(it ->
            "The PVC %s was expanded after this crash. Wait for the next restart, or restart the pod now: %s"
                .formatted(Json.name(it), delete(pod)));
  }

  private Instant expandedAt(JsonNode pvc) {
    return ObjectEvent.latest(set.events(), pvc, it -> it.reason().endsWith("ResizeSuccessful"))
        .map(ObjectEvent::at)
        .orElseGet(
            () -> ObjectEvent.parse(Meta.annotation(pvc, MaintenanceAnnotations.EXPANDED_AT)));
  }

  private Stream<JsonNode> pvcs(PodObject pod) {
    return set.pvcs().stream().filter(it -> pod.pvcs().contains(Json.name(it)));
  }

  private int ordinal(PodObject pod) {
    return StatefulSetObject.ordinal(pod.name(), Json.name(set.statefulSet())).orElse(-1);
  }

  private String delete(PodObject pod) {
    return commands.restartMembers(List.of(pod.name()), pod.template(ConfigMaps.NONE));
  }
}
