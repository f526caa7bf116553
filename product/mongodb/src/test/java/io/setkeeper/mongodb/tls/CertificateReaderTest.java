package io.setkeeper.mongodb.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.FakeMongod;
import io.setkeeper.mongodb.KeyfileMongod;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of reading a certificate from a file, for the comparison with the one that is served. */
class CertificateReaderTest {
  private static final String HOST = "mongo-0.mongo.default.svc.cluster.local";
  private static final Authority OURS = Authority.named("our-ca");
  private static final Authority THEIRS = Authority.named("their-ca");

  @TempDir Path directory;

  private Optional<CertificateView> inFile(TestCertificate certificate) {
    return CertificateReader.inFile(settings(certificate));
  }

  private TlsSettings settings(TestCertificate certificate) {
    return new TlsSettings(
        Optional.of(OURS.ca(directory)),
        Optional.of(certificate.write(directory.resolve("tls.pem"))),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        false);
  }

  @Test
  void aCertificateIsTheSameInTheFileAndInTheHandshake() {
    TestCertificate certificate = OURS.issue("mongo", HOST);
    try (FakeMongod mongod =
            FakeMongod.start(
                OURS.server(certificate, false), "127.0.0.1", new KeyfileMongod(false));
        Mongods mongods =
            new Mongods(
                new MongodAccess(Optional.empty(), Optional.of(settings(certificate))),
                Timeouts.FAR,
                (HostPort address) -> HOST,
                () -> {})) {
      assertThat(mongods.certificateInFile())
          .isPresent()
          .isEqualTo(mongods.servedCertificate(mongod.address()));
    }
  }

  @Test
  void aRenewedCertificateHasTheSameSubjectNamesAndAuthority() {
    CertificateView old = inFile(OURS.issue("mongo", HOST)).orElseThrow();
    CertificateView renewed = inFile(OURS.issue("mongo", HOST)).orElseThrow();
    assertThat(renewed.fingerprint()).isNotEqualTo(old.fingerprint());
    assertThat(renewed.subject()).isEqualTo(old.subject()).isEqualTo("CN=mongo");
    assertThat(renewed.names()).isEqualTo(old.names()).containsExactly(HOST);
    assertThat(renewed.authority()).isEqualTo(old.authority()).isPresent();
  }

  @Test
  void anExpiredCertificateStillHasItsAuthority() {
    Instant expiry = Instant.now().minus(1, ChronoUnit.MINUTES);
    assertThat(inFile(OURS.issue("mongo", HOST, expiry)).flatMap(CertificateView::authority))
        .isPresent();
  }

  @Test
  void aCertificateOfAnotherCaHasNone() {
    assertThat(inFile(THEIRS.issue("mongo", HOST)).orElseThrow().authority()).isEmpty();
  }

  @Test
  void aFileWithoutCertificateHasNone() throws IOException {
    TlsSettings settings = settings(OURS.issue("mongo", HOST));
    Files.writeString(directory.resolve("tls.pem"), "");
    assertThat(CertificateReader.inFile(settings)).isEmpty();
  }
}
