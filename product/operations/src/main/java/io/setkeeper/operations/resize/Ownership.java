package io.setkeeper.operations.resize;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Who else changes a StatefulSet, as its metadata shows it. Such a program would create the old
 * StatefulSet again while there is none, or change the new one back. Pure.
 */
final class Ownership {
  private static final String ARGO_ID = "argocd.argoproj.io/tracking-id";
  private static final String ARGO_LABEL = "argocd.argoproj.io/instance";
  private static final String FLUX = ".toolkit.fluxcd.io/";

  /** Flux's own mark for an object that it leaves alone. */
  private static final String FLUX_OFF = "kustomize.toolkit.fluxcd.io/reconcile";

  private Ownership() {}

  /**
   * What keeps a StatefulSet from being replaced.
   *
   * @param isSuspended whether the user says that Argo CD or Flux leaves it alone now
   * @param again the same command, with the option that says so
   */
  static List<Refusal> obstacles(JsonNode statefulSet, boolean isSuspended, String again) {
    Optional<Refusal> gitOps =
        isSuspended
            ? Optional.empty()
            : argo(statefulSet, again).or(() -> flux(statefulSet, again));
    return Stream.of(operator(statefulSet), gitOps, finalizer(statefulSet))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<Refusal> operator(JsonNode statefulSet) {
    return Fields.objects(statefulSet, "metadata", "ownerReferences").stream()
        .filter(owner -> Fields.flag(owner, "controller"))
        .map(owner -> "%s/%s".formatted(Json.text(owner, "kind"), Json.text(owner, "name")))
        .findFirst()
        .map(
            owner ->
                new Refusal(
                    "StatefulSet %s belongs to %s, whose operator would change it back"
                        .formatted(Json.name(statefulSet), owner),
                    "Change the size there"));
  }

  private static Optional<Refusal> argo(JsonNode statefulSet, String again) {
    return Fields.optional(statefulSet, "metadata", "annotations", ARGO_ID)
        .map(id -> id.replaceFirst(":.*$", ""))
        .or(() -> Fields.optional(statefulSet, "metadata", "labels", ARGO_LABEL))
        .map(
            app ->
                refusal(
                    statefulSet,
                    "Argo CD (application %s)".formatted(app),
                    "argocd app set %s --sync-policy none".formatted(app),
                    again));
  }

  private static Optional<Refusal> flux(JsonNode statefulSet, String again) {
    Map<String, String> labels = Fields.strings(statefulSet, "metadata", "labels");
    boolean isOff = Json.text(statefulSet, "metadata", "annotations", FLUX_OFF).equals("disabled");
    return Stream.of("kustomize", "helm")
        .filter(_ -> !isOff)
        .filter(by -> labels.containsKey(by + FLUX + "name"))
        .findFirst()
        .map(
            by ->
                refusal(
                    statefulSet,
                    "Flux",
                    "flux suspend %s %s -n %s"
                        .formatted(
                            by.equals("helm") ? "helmrelease" : "kustomization",
                            labels.get(by + FLUX + "name"),
                            labels.getOrDefault(by + FLUX + "namespace", "flux-system")),
                    again));
  }

  private static Refusal refusal(JsonNode statefulSet, String who, String suspend, String again) {
    return new Refusal(
        "StatefulSet %s is kept as it is in Git by %s, which would create the old one again"
            .formatted(Json.name(statefulSet), who),
        "Write the new size into Git, and suspend it meanwhile: %s; then: %s"
            .formatted(suspend, again));
  }

  private static Optional<Refusal> finalizer(JsonNode statefulSet) {
    return Fields.texts(statefulSet, "metadata", "finalizers").stream()
        .filter(finalizer -> !List.of("orphan", "foregroundDeletion").contains(finalizer))
        .findFirst()
        .map(
            finalizer ->
                new Refusal(
                    "StatefulSet %s has the finalizer %s: another program acts when it is deleted, and it has to be replaced"
                        .formatted(Json.name(statefulSet), finalizer),
                    "Remove the finalizer, if that program need not act, and add it again afterwards"));
  }
}
