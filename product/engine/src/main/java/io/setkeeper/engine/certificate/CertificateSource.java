package io.setkeeper.engine.certificate;

import io.setkeeper.core.maintenance.MaintenancePolicy;
import io.setkeeper.mongodb.tls.CertificateText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Who makes the certificate of a set. */
public sealed interface CertificateSource {
  /** Setkeeper, with a new CA. */
  record OwnCa() implements CertificateSource {}

  /** Setkeeper, with a CA that exists. The members trust all CAs in {@code trusted}. */
  record ExistingCa(CertificateAuthority ca, CertificateText trusted)
      implements CertificateSource {}

  /** The user, who has a certificate with its key. */
  record Given(CertificateText certificate, CertificateText trusted) implements CertificateSource {}

  /** cert-manager, with a new CA. */
  record ManagedCa() implements CertificateSource {}

  /**
   * cert-manager, with an issuer that exists.
   *
   * @param kind {@code Issuer} or {@code ClusterIssuer}
   */
  record Issuer(String kind, String name) implements CertificateSource {}

  /**
   * The objects that give a set the Secret {@link SetNames#secret}, in the order in which to create
   * them. They are either Secrets with new keys, or objects of cert-manager, which have none.
   */
  default List<ObjectNode> objects(SetNames names, Instant now) {
    return objects(names, now, MaintenancePolicy.DEFAULT.certificateLifetime());
  }

  /** The same with another lifetime for a certificate of Setkeeper's CA. */
  default List<ObjectNode> objects(SetNames names, Instant now, Duration lifetime) {
    return switch (this) {
      case OwnCa _ -> {
        CertificateAuthority ca = CertificateAuthority.create(now).issuingFor(lifetime);
        yield List.of(
            CertificateSecrets.ofCa(names, ca), CertificateSecrets.ofMembers(names, ca, now));
      }
      case ExistingCa(var ca, var trusted) ->
          List.of(
              CertificateSecrets.ofCa(names, ca),
              CertificateSecrets.trusting(
                  CertificateSecrets.ofMembers(names, ca.issuingFor(lifetime), now), trusted));
      case Given(var certificate, var trusted) ->
          List.of(CertificateSecrets.ofGiven(names, certificate, trusted));
      case ManagedCa _ -> CertManagerObjects.withNewCa(names);
      case Issuer issuer -> List.of(CertManagerObjects.ofMembers(names, issuer));
    };
  }
}
