package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PvcStorageClasses;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The problems of PVCs that get no volume. Pure. */
final class PvcProblems {
  private PvcProblems() {}

  static Stream<Diagnostic> of(SetObjects set) {
    return set.pvcs().stream()
        .filter(pvc -> !isBound(pvc))
        .flatMap(pvc -> problem(set, pvc).stream());
  }

  static boolean isBound(JsonNode pvc) {
    return Json.text(pvc, "status", "phase").equals("Bound");
  }

  /** Without an Event, the PVC is new, and its volume may come at any moment. */
  private static Optional<Diagnostic> problem(SetObjects set, JsonNode pvc) {
    return ObjectEvent.latest(
            set.events(), pvc, event -> event.warning() || event.reason().equals("FailedBinding"))
        .map(event ->
            StatusCode.PVC_UNBOUND.error(
                "persistentvolumeclaim/" + Json.name(pvc),
                "the PVC is not bound: " + event.message(),
                remedy(set, pvc, event)));
  }

  /**
   * Why the volume of a PVC does not grow: what the driver or the kubelet says. Empty if nothing is
   * said against it.
   */
  static Optional<Diagnostic> ofGrowth(SetObjects set, JsonNode pvc) {
    Optional<String> condition =
        Fields.objects(pvc, "status", "conditions").stream()
            .filter(it -> Json.text(it, "type").endsWith("ResizeError"))
            .map(it -> Json.text(it, "message"))
            .findFirst();
    return condition
        .or(() ->
            ObjectEvent.latest(
                    set.events(),
                    pvc,
                    event -> event.warning() && event.reason().contains("Resize"))
                .map(ObjectEvent::message))
        .map(why ->
            StatusCode.PVC_EXPANSION_FAILED.error(
                "persistentvolumeclaim/" + Json.name(pvc),
                "its volume can't be expanded: " + why,
                "After you fix the cause, Kubernetes expands the volume"));
  }

  private static String remedy(SetObjects set, JsonNode pvc, ObjectEvent event) {
    Optional<String> wanted = PvcStorageClasses.of(pvc).filter(name -> !name.isEmpty());
    String there =
        set.classes().isEmpty() ? "" : "; available: " + String.join(", ", set.classes());
    // Without the right to list the classes, none is known. A missing one is named in the Event.
    boolean isMissing =
        set.classes().isEmpty()
            ? event.message().contains("not found")
            : wanted.filter(name -> !set.classes().contains(name)).isPresent();
    if (wanted.isPresent() && isMissing) {
      return "Create the StorageClass %s, or specify another one in %s%s"
          .formatted(wanted.get(), set.name(), there);
    }
    return event.reason().equals("FailedBinding")
        ? "Specify a StorageClass in %s%s".formatted(set.name(), there)
        : "After you fix the cause, Kubernetes provisions the volume";
  }
}
