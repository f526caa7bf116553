package io.setkeeper.manifests.pod;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * An issuer of cert-manager whose CA may change. That is any but the one of {@code --cert-manager},
 * which keeps its key.
 *
 * @param certificate the name of the Certificate that refers to it
 */
public record ExternalIssuer(String kind, String name, String certificate) {
  private static final String PREFIX = "cert-manager.io/";

  /**
   * The issuer of a set that lacks an {@link ActiveTlsSecret}, by its Certificate or its Secret.
   */
  public static Optional<ExternalIssuer> ofUnprotected(DeclaredSet set, Bundle bundle) {
    return unprotectedSecret(PodTemplate.ofSpec(set.pod())).stream()
        .flatMap(secret ->
            Stream.concat(
                bundle
                    .items("Certificate")
                    .filter(it -> bundle.together(it, set.item()))
                    .filter(it -> Json.text(it.tree(), "spec", "secretName").equals(secret))
                    .flatMap(it -> ofCertificate(it.tree(), secret).stream()),
                bundle
                    .find("Secret", secret, set.item())
                    .flatMap(it -> ofSecret(it.tree()))
                    .stream()))
        .findFirst();
  }

  /**
   * The Secret with cert-manager's keys from which a pod takes both certificate and CA directly.
   */
  public static Optional<String> unprotectedSecret(PodTemplate pod) {
    return PodTls.of(pod)
        .secret()
        .filter(
            it -> it.certificate().equals(TlsSecret.CERTIFICATE) && it.ca().equals(TlsSecret.CA))
        .filter(_ -> ActiveTlsSecret.of(pod).isEmpty())
        .map(TlsSecret::name);
  }

  /** The issuer that cert-manager has recorded on a Secret. */
  public static Optional<ExternalIssuer> ofSecret(JsonNode secret) {
    return of(
        Meta.annotation(secret, PREFIX + "issuer-kind"),
        Meta.annotation(secret, PREFIX + "issuer-name"),
        Meta.annotation(secret, WellKnownKeys.CERTIFICATE_NAME),
        Json.name(secret));
  }

  private static Optional<ExternalIssuer> ofCertificate(JsonNode certificate, String secret) {
    JsonNode issuer = Json.at(certificate, "spec", "issuerRef");
    return of(Json.text(issuer, "kind"), Json.text(issuer, "name"), Json.name(certificate), secret);
  }

  private static Optional<ExternalIssuer> of(
      String kind, String name, String certificate, String secret) {
    ExternalIssuer issuer = new ExternalIssuer(kind.isEmpty() ? "Issuer" : kind, name, certificate);
    boolean isOwn =
        issuer.kind.equals("Issuer") && name.equals(secret.replaceFirst("-tls$", "-ca"));
    return name.isEmpty() || isOwn ? Optional.empty() : Optional.of(issuer);
  }

  /** What can happen to a set without an {@link ActiveTlsSecret}. */
  public String risk() {
    return "if the %s %s gets a new CA, members and clients that restart will fail the TLS handshake"
        .formatted(kind, name);
  }

  public String remedy() {
    return "Run setkeeper modernize on the manifests, including the Certificate %s, and apply them. With the chart, set tls.activeSecret=true (docs/security/tls.md#when-the-issuers-ca-changes)"
        .formatted(certificate);
  }
}
