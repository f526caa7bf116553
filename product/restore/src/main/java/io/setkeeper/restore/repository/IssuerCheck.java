package io.setkeeper.restore.repository;

import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.remote.CommandException;
import java.util.Optional;

/**
 * The check that a restore does not generate a CA in place of cert-manager's. When the user applies
 * the manifests, cert-manager would refuse that CA's key, or replace the certificate with one that
 * the running members don't trust. Pure.
 *
 * @param secret the Secret that would get a certificate from a new CA
 * @param hasCertManager whether the Kubernetes cluster serves its API
 */
record IssuerCheck(LostSet lost, String secret, boolean hasCertManager) {
  private static final String REMEDY =
      "apply the set's Certificate and Issuer objects first, and wait for the Secret"
          + " (docs/backup/disaster-recovery.md#with-cert-manager)";

  /**
   * Returns a warning if the description does not name the CA.
   *
   * @throws CommandException if cert-manager has issued the certificate, as far as can be seen
   */
  Optional<String> check() {
    boolean isRequested =
        lost.given().stream()
            .anyMatch(it ->
                Meta.kind(it).equals("Certificate")
                    && Json.text(it, "spec", "secretName").equals(secret));
    boolean isForeign =
        lost.ca().filter(it -> !it.startsWith(CertificateAuthority.NAME_PREFIX)).isPresent();
    if (isRequested || (hasCertManager && isForeign)) {
      throw new CommandException(
          "The Secret %s is missing, and Setkeeper did not issue its certificate".formatted(secret),
          "If cert-manager issues it, %s. To use a new CA instead, add --new-ca".formatted(REMEDY));
    }
    return Optional.of(
            "Warning: the Secret %s gets a certificate from a new CA. If cert-manager issues it, press Ctrl-C, %s"
                .formatted(secret, REMEDY))
        .filter(_ -> hasCertManager && lost.ca().isEmpty());
  }
}
