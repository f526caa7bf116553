package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ArgoApplication;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What keeps a Secret's content elsewhere, and would write the former one back: a controller, Helm
 * or a GitOps tool. Pure.
 */
public final class SecretOwner {

  /** A label or annotation that a tool sets on the objects that it applies. */
  private record Trace(String name, String tool) {}

  private static final List<Trace> TRACES =
      List.of(
          new Trace(WellKnownKeys.CERTIFICATE_NAME, "cert-manager"),
          new Trace("reconcile.external-secrets.io/managed", "the External Secrets Operator"),
          new Trace(WellKnownKeys.HELM_RELEASE, "Helm"),
          new Trace("kustomize.toolkit.fluxcd.io/name", "Flux"),
          new Trace("helm.toolkit.fluxcd.io/name", "Flux"));

  private SecretOwner() {}

  /** Who that is; empty if it is nobody. */
  static Optional<String> of(JsonNode secret) {
    if (note(secret, Annotations.CHART_GENERATED).isPresent()
        && !Json.has(secret, "metadata", "ownerReferences")) {
      return Optional.empty();
    }
    return Stream.of(
            Fields.objects(secret, "metadata", "ownerReferences").stream()
                .map(owner -> Json.text(owner, "kind") + " " + Json.text(owner, "name")),
            TRACES.stream().filter(it -> note(secret, it.name()).isPresent()).map(Trace::tool),
            Stream.of("Argo CD").filter(_ -> ArgoApplication.manages(secret)),
            note(secret, WellKnownKeys.MANAGED_BY).stream())
        .flatMap(found -> found)
        .findFirst();
  }

  private static Optional<String> note(JsonNode secret, String name) {
    return Fields.optional(secret, "metadata", "annotations", name)
        .or(() -> Fields.optional(secret, "metadata", "labels", name));
  }

  /**
   * What keeps a change of the Secret from lasting.
   *
   * @param byHand what to do where the content is kept
   */
  public static Optional<StepReason> obstacle(ObservedSecret secret, StepReason byHand) {
    return of(secret.object())
        .map(owner -> RotationReason.SECRET_OWNED.with(owner, secret.name(), byHand))
        .or(() ->
            Optional.of(RotationReason.SECRET_IMMUTABLE.with(secret.name()))
                .filter(_ -> Fields.flag(secret.object(), "immutable")));
  }

  /** The same for a Secret with a certificate or a CA. */
  public static Optional<StepReason> obstacleToCertificate(ObservedSecret secret) {
    return obstacle(secret, RotationReason.CERTIFICATE_BY_HAND.with());
  }
}
