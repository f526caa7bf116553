package io.setkeeper.mongodb;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.TestCertificate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests over a real TLS socket: which certificates are trusted, and what is reported otherwise. */
class TlsTest {
  /** A failed handshake is retried until the time for an answer is over, so this time is short. */
  private static final Timeouts TIMEOUTS =
      new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(3));

  private static final String HOST = "mongo-0.mongo.default.svc.cluster.local";
  private static final Authority OURS = Authority.named("our-ca");
  private static final Authority THEIRS = Authority.named("their-ca");
  private static final TestCertificate SERVER = OURS.issue("mongo-0", HOST);

  @TempDir Path directory;

  @Test
  void aCertificateOfTheCaWithTheMembersNameIsAccepted() {
    assertThat(ask(SERVER, false, trusting(OURS), HOST)).isInstanceOf(Mongod.InSet.class);
  }

  @Test
  void aCertificateOfAnotherCaIsNotAccepted() {
    assertThat(why(SERVER, false, trusting(THEIRS), HOST))
        .startsWith("its certificate is not accepted (")
        .contains("MONGO_TLS_CA");
  }

  @Test
  void aCertificateWithAnotherNameIsNotAccepted() {
    assertThat(why(SERVER, false, trusting(OURS), "mongo-1.mongo.default.svc.cluster.local"))
        .startsWith("its certificate is not accepted (")
        .contains("mongo-1.mongo.default.svc.cluster.local");
  }

  @Test
  void anotherNameIsAcceptedIfAllowed() {
    TlsSettings lax = new Files().ca(OURS).allowing(false, true);
    assertThat(ask(SERVER, false, lax, "mongo-1")).isInstanceOf(Mongod.InSet.class);
  }

  @Test
  void anotherCaIsAcceptedIfAllowedButTheNameIsStillChecked() {
    TlsSettings lax = new Files().ca(THEIRS).allowing(true, false);
    assertThat(ask(SERVER, false, lax, HOST)).isInstanceOf(Mongod.InSet.class);
    assertThat(why(SERVER, false, lax, "mongo-1")).startsWith("its certificate is not accepted (");
  }

  @Test
  void aRequiredClientCertificateIsSent() {
    Path both = clientFile(OURS.issue("setkeeper"));
    assertThat(ask(SERVER, true, new Files().ca(OURS).client(both).allowing(false, false), HOST))
        .isInstanceOf(Mongod.InSet.class);
  }

  @Test
  void aRenewedClientCertificateIsSentWithTheNextConnection() {
    Path file = clientFile(THEIRS.issue("setkeeper"));
    try (FakeMongod mongod =
            FakeMongod.start(
                OURS.server(SERVER, true),
                "127.0.0.1",
                new KeyfileMongod(false).initiated().user("keeper", "secret"));
        Mongods mongods = mongods(new Files().ca(OURS).client(file).allowing(false, false), HOST)) {
      assertThat(mongod.askedBy(mongods)).isInstanceOf(Mongod.Unknown.class);
      Path ignored = clientFile(OURS.issue("setkeeper"));
      await()
          .atMost(1, MINUTES)
          .untilAsserted(
              () -> assertThat(mongods.ask(mongod.address())).isInstanceOf(Mongod.InSet.class));
    }
  }

  private Path clientFile(TestCertificate client) {
    return client.write(directory.resolve("client.pem"));
  }

  @Test
  void aMissingClientCertificateIsReported() {
    assertThat(why(SERVER, true, trusting(OURS), HOST)).contains("MONGO_TLS_CERT");
  }

  @Test
  void aRevokedCertificateIsNotAccepted() {
    TlsSettings settings =
        new Files()
            .ca(OURS)
            .crl(OURS.revoke(directory, SERVER.certificate()))
            .allowing(false, false);
    assertThat(why(SERVER, false, settings, HOST)).startsWith("its certificate is not accepted (");
    assertThat(ask(OURS.issue("mongo-0", HOST), false, settings, HOST))
        .isInstanceOf(Mongod.InSet.class);
  }

  @Test
  void aMongodWithoutTlsIsReported() {
    try (FakeMongod mongod = FakeMongod.start(new KeyfileMongod(true).initiated());
        Mongods mongods = mongods(trusting(OURS), HOST)) {
      assertThat(((Mongod.Unknown) mongod.askedBy(mongods)).why())
          .contains("check that it uses TLS");
    }
  }

  @Test
  void aMongodThatRequiresTlsIsReported() {
    try (FakeMongod mongod =
            FakeMongod.start(OURS.server(SERVER, false), "127.0.0.1", new KeyfileMongod(true));
        Mongods mongods = new Mongods(() -> {})) {
      assertThat(((Mongod.Unknown) mongod.askedBy(mongods)).why()).contains("MONGO_SSL_ENABLED");
    }
  }

  @Test
  void aMissingFileIsReportedAtOnce() {
    Path missing = directory.resolve("no-such.crt");
    TlsSettings settings = TlsSettings.trusting(missing);
    assertThatThrownBy(() -> mongods(settings, HOST))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(missing.toString());
  }

  private String why(
      TestCertificate server, boolean demandsClients, TlsSettings settings, String name) {
    return ((Mongod.Unknown) ask(server, demandsClients, settings, name)).why();
  }

  private Mongod ask(
      TestCertificate server, boolean demandsClients, TlsSettings settings, String name) {
    KeyfileMongod open = new KeyfileMongod(false).initiated().user("keeper", "secret");
    try (FakeMongod mongod =
            FakeMongod.start(OURS.server(server, demandsClients), "127.0.0.1", open);
        Mongods mongods = mongods(settings, name)) {
      return mongod.askedBy(mongods);
    }
  }

  private static Mongods mongods(TlsSettings settings, String name) {
    return new Mongods(
        new MongodAccess(Optional.of(Credentials.of("keeper", "secret")), Optional.of(settings)),
        TIMEOUTS,
        (HostPort address) -> name,
        () -> {});
  }

  private TlsSettings trusting(Authority authority) {
    return new Files().ca(authority).allowing(false, false);
  }

  /** The TLS settings, file by file. */
  private final class Files {
    private Optional<Path> ca = Optional.empty();
    private Optional<Path> client = Optional.empty();
    private Optional<Path> crl = Optional.empty();

    Files ca(Authority authority) {
      ca = Optional.of(authority.ca(directory));
      return this;
    }

    Files client(Path both) {
      client = Optional.of(both);
      return this;
    }

    Files crl(Path file) {
      crl = Optional.of(file);
      return this;
    }

    TlsSettings allowing(boolean invalidCertificates, boolean invalidHostnames) {
      return new TlsSettings(
          ca,
          client,
          Optional.empty(),
          Optional.empty(),
          crl,
          invalidCertificates,
          invalidHostnames);
    }
  }

  @Test
  void aProbeTellsAnUntrustedCertificateFromAClosedConnection() {
    assertThat(ask(SERVER, false, trusting(THEIRS), HOST))
        .hasFieldOrPropertyWithValue("access", AccessFailure.WRONG_CERTIFICATE);
    assertThat(ask(SERVER, true, trusting(OURS), HOST))
        .hasFieldOrPropertyWithValue("access", AccessFailure.HANDSHAKE);
  }
}
