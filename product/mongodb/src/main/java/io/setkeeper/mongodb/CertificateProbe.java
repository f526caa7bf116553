package io.setkeeper.mongodb;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;

/**
 * A probe of the certificate that a mongod shows to new clients. It starts TLS, and ends the
 * connection without a command. Open connections don't show it: mongod may have another certificate
 * since (manual: rotateCertificates).
 */
final class CertificateProbe {
  private CertificateProbe() {}

  /** Returns the certificate; empty if the mongod does not show one in time. */
  static Optional<CertificateView> read(
      MongodAddress target, TlsSettings settings, Timeouts timeouts) {
    try (Socket plain = new Socket()) {
      plain.connect(
          new InetSocketAddress(target.address().host(), target.address().port()),
          (int) timeouts.open().toMillis());
      plain.setSoTimeout((int) timeouts.answer().toMillis());
      try (SSLSocket socket =
          new TlsSockets(settings.acceptingAnyServer()).over(plain, target.name())) {
        return CertificateReader.view(
            List.of(socket.getSession().getPeerCertificates()),
            CertificateReader.trusted(settings));
      }
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
