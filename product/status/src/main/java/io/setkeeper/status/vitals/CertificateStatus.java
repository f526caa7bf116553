package io.setkeeper.status.vitals;

import io.setkeeper.core.diagnostic.Diagnostic;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The certificates of a replica set or a sharded cluster.
 *
 * @param expiry the earliest expiry of those in use; empty without TLS
 */
public record CertificateStatus(Optional<Instant> expiry, List<Diagnostic> warnings) {
  public static final CertificateStatus UNKNOWN =
      new CertificateStatus(Optional.empty(), List.of());

  public CertificateStatus {
    warnings = List.copyOf(warnings);
  }

  /** The line of {@code status}. */
  public Optional<String> line() {
    return expiry.map("Certificate valid until %s"::formatted);
  }
}
