package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ArgoApplication;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Who else changes a StatefulSet, as its metadata shows it. Such a program would create the old
 * StatefulSet again while there is none, or change the new one back. Pure.
 */
final class StatefulSetOwners {
  private static final String FLUX = ".toolkit.fluxcd.io/";

  /** Flux's own mark for an object that it leaves alone. */
  private static final String FLUX_OFF = "kustomize.toolkit.fluxcd.io/reconcile";

  private StatefulSetOwners() {}

  /**
   * What keeps a StatefulSet from being replaced.
   *
   * @param isSuspended whether the user says that Argo CD or Flux leaves it alone now
   * @param request the request, which the user repeats afterwards
   */
  static List<StepReason> obstacles(JsonNode statefulSet, boolean isSuspended, StepReason request) {
    Optional<StepReason> gitOps =
        isSuspended
            ? Optional.empty()
            : argo(statefulSet, request).or(() -> flux(statefulSet, request));
    return Stream.of(operator(statefulSet), gitOps, finalizer(statefulSet))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<StepReason> operator(JsonNode statefulSet) {
    return Meta.controller(statefulSet)
        .map(owner ->
            VolumeReason.OWNED_BY_OPERATOR.with(
                Json.text(owner, "kind"), Json.text(owner, "name")));
  }

  private static Optional<StepReason> argo(JsonNode statefulSet, StepReason request) {
    return ArgoApplication.name(statefulSet)
        .map(application -> VolumeReason.KEPT_BY_ARGO.with(application, request))
        .or(() -> Optional.of(VolumeReason.KEPT_BY_UNNAMED_ARGO.with(request)))
        .filter(_ -> ArgoApplication.manages(statefulSet));
  }

  private static Optional<StepReason> flux(JsonNode statefulSet, StepReason request) {
    Map<String, String> labels = Meta.labels(statefulSet);
    boolean isOff = Json.text(statefulSet, "metadata", "annotations", FLUX_OFF).equals("disabled");
    return Stream.of("kustomize", "helm")
        .filter(_ -> !isOff)
        .filter(by -> labels.containsKey(by + FLUX + "name"))
        .findFirst()
        .map(by ->
            VolumeReason.KEPT_BY_FLUX.with(
                by.equals("helm") ? "helmrelease" : "kustomization",
                labels.getOrDefault(by + FLUX + "name", ""),
                labels.getOrDefault(by + FLUX + "namespace", "flux-system"),
                request));
  }

  private static Optional<StepReason> finalizer(JsonNode statefulSet) {
    return Meta.finalizers(statefulSet).stream()
        .filter(finalizer -> !NewStatefulSet.OF_DELETION.contains(finalizer))
        .findFirst()
        .map(VolumeReason.HAS_FINALIZER::with);
  }
}
