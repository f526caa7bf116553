package io.setkeeper.mongodb;

import io.setkeeper.mongodb.connection.MongodAddress;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.mongodb.tls.CertificateReader;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.mongodb.tls.Pem;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.mongodb.tls.TlsSockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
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
    try {
      Optional<CertificateText> chain = chain(target, settings, timeouts);
      return chain.isEmpty()
          ? Optional.empty()
          : CertificateReader.view(
              List.copyOf(chain.get().certificates()), CertificateReader.trusted(settings));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns the certificate with those of its intermediate CAs, whether it is trusted or not. */
  static Optional<CertificateText> chain(
      MongodAddress target, TlsSettings settings, Timeouts timeouts) {
    try (Socket plain = new Socket()) {
      plain.connect(
          new InetSocketAddress(target.address().host(), target.address().port()),
          (int) timeouts.open().toMillis());
      plain.setSoTimeout((int) timeouts.answer().toMillis());
      try (SSLSocket socket =
          new TlsSockets(settings.acceptingAnyServer()).over(plain, target.name())) {
        StringBuilder text = new StringBuilder();
        for (Certificate certificate : socket.getSession().getPeerCertificates()) {
          text.append(Pem.of("CERTIFICATE", certificate.getEncoded()).text());
        }
        return Optional.of(
            new CertificateText("The certificate of " + target.name(), text.toString()));
      }
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
