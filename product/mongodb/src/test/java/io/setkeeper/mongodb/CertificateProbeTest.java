package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.mongodb.tls.TlsFiles;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.mongodb.tls.TrustProbe;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.TestCertificate;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of reading the certificate that a fake mongod shows. */
class CertificateProbeTest {
  private static final String HOST = "mongo-0.mongo.default.svc.cluster.local";
  private static final Authority OURS = Authority.named("our-ca");

  @TempDir Path directory;

  private Optional<Instant> read(TestCertificate server) {
    try (FakeMongod mongod =
            FakeMongod.start(OURS.server(server, false), "127.0.0.1", new KeyfileMongod(false));
        Mongods mongods = mongods()) {
      return mongods.servedCertificate(mongod.address()).map(CertificateView::until);
    }
  }

  private Mongods mongods() {
    TlsSettings tls = TlsSettings.trusting(OURS.ca(directory));
    return new Mongods(
        new MongodAccess(Optional.empty(), Optional.of(tls)),
        Timeouts.FAR,
        (HostPort address) -> HOST,
        () -> {});
  }

  @Test
  void aPeerConnectsOnlyIfEachSideHasVerifiedTheOther() {
    Authority renewed = Authority.named("renewed");

    assertThat(connects(OURS, OURS, true)).isTrue();
    assertThat(connects(renewed, OURS, true)).isFalse();
    assertThat(connects(OURS, renewed, true)).isFalse();
    assertThat(connects(renewed, OURS, false)).as("without sending the certificate").isFalse();
  }

  private static boolean connects(Authority issuer, Authority trusted, boolean demandsClients) {
    try (FakeMongod mongod =
        FakeMongod.start(
            OURS.server(OURS.issue("member"), demandsClients),
            "127.0.0.1",
            new KeyfileMongod(false))) {
      return TrustProbe.connects(
          mongod.address(),
          new TlsFiles(
              new CertificateText("peer", issuer.memberPem()),
              new CertificateText("ca", trusted.pem())));
    }
  }

  @Test
  void itSaysWhenTheCertificateExpires() {
    Instant expiry = Instant.now().plus(30, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
    assertThat(read(OURS.issue("mongo-0", HOST, expiry))).contains(expiry);
  }

  @Test
  void anExpiredCertificateIsReadToo() {
    Instant expiry = Instant.now().minus(1, ChronoUnit.MINUTES).truncatedTo(ChronoUnit.SECONDS);
    assertThat(read(OURS.issue("mongo-0", HOST, expiry))).contains(expiry);
  }

  @Test
  void aMongodWithoutTlsShowsNone() {
    try (FakeMongod mongod = FakeMongod.start(new KeyfileMongod(false));
        Mongods mongods = mongods()) {
      assertThat(mongods.servedCertificate(mongod.address())).isEmpty();
    }
  }
}
