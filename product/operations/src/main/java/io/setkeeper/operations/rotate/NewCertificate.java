package io.setkeeper.operations.rotate;

import io.setkeeper.mongodb.CertificateText;
import io.setkeeper.mongodb.CertificateView;
import io.setkeeper.mongodb.MemberCertificate;
import io.setkeeper.remote.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The new certificate of the members.
 *
 * @param text the certificate with its key, as mongod reads it
 * @param ca the CAs that the members are to trust at the end
 */
record NewCertificate(CertificateText text, CertificateText ca) {
  /** Reads a file in PEM. */
  static CertificateText read(Path file) {
    try {
      return new CertificateText(file.toString(), Files.readString(file));
    } catch (IOException e) {
      throw new Refusal("%s can't be read: %s".formatted(file, e), "Name a file in PEM");
    }
  }

  /**
   * Reads a certificate and its key, which may be in one file.
   *
   * @throws Refusal if there is no certificate, or not its key
   */
  static CertificateText read(Path file, Optional<Path> key) {
    CertificateText certificate = read(file);
    String text =
        key.map(NewCertificate::read)
            .map(it -> certificate.text().stripTrailing() + "\n" + it.text())
            .orElse(certificate.text());
    CertificateText both = new CertificateText(certificate.name(), text);
    try {
      both.checkKey();
      return both;
    } catch (IllegalArgumentException e) {
      throw new Refusal(
          "The certificate can't be used: " + e.getMessage(),
          "Name the certificate in PEM and its key: --certificate FILE --key FILE");
    }
  }

  /** What the certificate says. */
  CertificateView view() {
    try {
      return text.view(ca);
    } catch (IllegalArgumentException e) {
      throw new Refusal("The certificate can't be checked: " + e.getMessage(), "Name files in PEM");
    }
  }

  /**
   * Checks that every member can use it.
   *
   * @param former the present certificate
   * @param hosts the members' names
   * @throws Refusal if not
   */
  void check(CertificateView former, List<String> hosts, Instant now) {
    List<String> faults = MemberCertificate.faults(text, ca, hosts, now);
    if (!faults.isEmpty()) {
      throw new Refusal(
          "The members can't use the certificate in %s: %s"
              .formatted(text.name(), String.join("; ", faults)),
          "Have another one issued. If it is of another CA, name that, too: --ca FILE");
    }
    new CertificateRules(text.name(), former).check(view());
  }
}
