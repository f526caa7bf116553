package io.setkeeper.operations.security.certificate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.operations.security.rotate.CertificateEntries;
import io.setkeeper.operations.security.rotate.SecretOwner;
import io.setkeeper.remote.cluster.Kube;
import java.time.Instant;
import java.util.Optional;

/**
 * The addition of host names to the members' certificate. Its CA and its present names stay, so no
 * client notices.
 */
public final class CertificateHostNames {
  private final CertificateEntries files;
  private final CertificateEntries.Read present;
  private final SetNames names;

  /**
   * Reads the certificate.
   *
   * @throws BlockedException if it is not in a Secret
   */
  public CertificateHostNames(Kube kube, PodTemplate template, SetNames names) {
    this.files = CertificateEntries.of(kube, names.namespace(), template);
    this.present = files.read();
    this.names = names;
  }

  /** The name of its Secret. */
  public String secret() {
    return files.certificate().secret();
  }

  /** Whether it is valid for a host. */
  public boolean covers(String host) {
    return CertificateRotator.covers(present.view(), host);
  }

  /** The Certificate from which cert-manager issues it; empty if there is none. */
  public Optional<String> managedAs() {
    return present.certificateSecret().annotation(WellKnownKeys.CERTIFICATE_NAME);
  }

  /** The Secret that should have its CA, and does not exist. */
  public Optional<String> missingCa() {
    return present
        .certificateSecret()
        .annotation(Annotations.CA_SECRET)
        .filter(_ -> CaSecret.of(present.certificateSecret(), names).secret().isEmpty());
  }

  /** Whether Setkeeper has its CA, and nobody would write the former certificate back. */
  public boolean isPossible() {
    try {
      return authority().hasIssued(present.certificate())
          && SecretOwner.obstacleToCertificate(present.certificateSecret()).isEmpty();
    } catch (BlockedException notOurs) {
      return false;
    }
  }

  /** Writes a certificate with all names. */
  public void write(Instant now) {
    files.writeCertificate(present, authority().renew(present.certificate(), names.hosts(), now));
  }

  private CertificateAuthority authority() {
    return CaSecret.of(present.certificateSecret(), names).authority();
  }
}
