package io.setkeeper.observe;

import io.setkeeper.mongodb.tls.CertificateView;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeSet;

/** The result of a check of the certificate that this pod's mongod serves. */
public sealed interface CertificateCheck {

  /** The certificate has not reached its renewal deadline, and there is no renewed one. */
  record Valid() implements CertificateCheck {}

  /** There is a renewed certificate, which mongod may read. */
  record Renewed(CertificateView next) implements CertificateCheck {}

  /**
   * The certificate expires soon or has expired, and there is no renewed one.
   *
   * @param why what is wrong with the one in the file, if there is one
   */
  record Expires(String why) implements CertificateCheck {}

  /**
   * Compares the certificate that mongod serves with the one in the sidecar's file, {@code
   * MONGO_TLS_CERT}.
   *
   * <p>mongod reads a file of its own, which the sidecar can't see. The chart, the manifests and
   * {@code modernize} mount the same Secret into both containers. Elsewhere this is assumed if both
   * certificates have the same subject and names, which a client's certificate does not have. If
   * that is wrong, mongod reads an unchanged file, and nothing changes.
   *
   * <p>mongod would also accept a certificate that the other members refuse. They read theirs at
   * other moments, so each must accept the old and the new one:
   *
   * <pre>
   * {0:old 1:old 2:old} → {0:new 1:old 2:old} → … → {0:new 1:new 2:new}
   * </pre>
   *
   * The old one is accepted now. The new one is, too, if the same CA has signed it, and it has the
   * same subject (by which members recognize each other) and at least the same names.
   */
  static CertificateCheck of(
      CertificateView served, Optional<CertificateView> inFile, Instant now) {
    return of(served, inFile, now, false);
  }

  /**
   * The same, for files that may come from a {@code CaTransition}.
   *
   * @param allowsNewCa whether a certificate of another CA gets into the file only when the other
   *     members trust it
   */
  static CertificateCheck of(
      CertificateView served, Optional<CertificateView> inFile, Instant now, boolean allowsNewCa) {
    Optional<String> flaw =
        inFile.isPresent()
            ? flaw(served, inFile.get(), now, allowsNewCa)
            : Optional.of("the sidecar has no certificate to replace it (MONGO_TLS_CERT)");
    if (inFile.isPresent() && flaw.isEmpty()) {
      return new Renewed(inFile.get());
    }
    return now.isBefore(served.renewalDeadline()) ? new Valid() : new Expires(flaw.orElse(""));
  }

  /** Why a certificate can't replace the one that mongod serves; empty if it can. */
  private static Optional<String> flaw(
      CertificateView served, CertificateView next, Instant now, boolean allowsNewCa) {
    if (next.fingerprint().equals(served.fingerprint())) {
      return Optional.of("its file still has the same one");
    }
    if (!allowsNewCa && !next.until().isAfter(served.until())) {
      return Optional.of("the one in its file does not expire later");
    }
    if (now.isBefore(next.from())) {
      return Optional.of("the one in its file is not valid before " + next.from());
    }
    if (!now.isBefore(next.until())) {
      return Optional.of("the one in its file has expired, too");
    }
    if (!next.subject().equals(served.subject())) {
      return Optional.of(
          "the one in its file has the subject '%s' instead of '%s'"
              .formatted(next.subject(), served.subject()));
    }
    TreeSet<String> missing = new TreeSet<>(served.names());
    missing.removeAll(next.names());
    if (!missing.isEmpty()) {
      return Optional.of("the one in its file lacks the names " + String.join(", ", missing));
    }
    return next.authority().isPresent()
            && (next.authority().equals(served.authority())
                || (allowsNewCa && served.authority().isPresent()))
        ? Optional.empty()
        : Optional.of("the one in its file is not signed by the same CA in MONGO_TLS_CA");
  }
}
