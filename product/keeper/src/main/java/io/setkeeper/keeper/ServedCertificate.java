package io.setkeeper.keeper;

import io.setkeeper.mongodb.tls.CertificateView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The certificate that this pod's mongod shows to new clients. Each reading is a connection in
 * mongod's log, so it is read once an hour, and when the caller needs it again.
 */
final class ServedCertificate {
  private static final Duration INTERVAL = Duration.ofHours(1);

  private final Supplier<Optional<CertificateView>> read;
  private final Consumer<CertificateView> showExpiry;
  private Optional<CertificateView> latest = Optional.empty();
  private Instant nextReading = Instant.MIN;

  /**
   * @param read reads it from mongod; empty if mongod does not answer
   * @param showExpiry receives each reading
   */
  ServedCertificate(
      Supplier<Optional<CertificateView>> read, Consumer<CertificateView> showExpiry) {
    this.read = read;
    this.showExpiry = showExpiry;
  }

  /** The certificate as of the last hour; empty if mongod has never answered. */
  Optional<CertificateView> latest(Instant now) {
    if (!now.isBefore(nextReading)) {
      Optional<CertificateView> ignored = readAgain(now);
    }
    return latest;
  }

  /** The certificate as of now; empty if mongod does not answer. */
  Optional<CertificateView> readAgain(Instant now) {
    Optional<CertificateView> answer = read.get();
    answer.ifPresent(certificate -> {
      latest = answer;
      nextReading = now.plus(INTERVAL);
      showExpiry.accept(certificate);
    });
    return answer;
  }
}
