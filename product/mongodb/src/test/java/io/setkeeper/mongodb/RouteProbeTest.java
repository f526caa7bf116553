package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RouteProbeTest {
  private static final Authority OURS = Authority.named("our-ca");
  private static final String HOST = "localhost";
  private static final FakeMongod.Host MEMBER =
      _ ->
          _ ->
              BsonDocument.parse(
                  "{ok: 1, ismaster: true, maxWireVersion: 21, setName: 'rs0', me: 'db-0:27017'}");

  @TempDir Path directory;

  private RouteProbe.Result ask(int port, Duration timeout) {
    TlsSettings tls = TlsSettings.trusting(OURS.ca(directory));
    return new RouteProbe(tls, timeout).ask(new HostPort(HOST, port), true);
  }

  private RouteProbe.Result ask(TestCertificate certificate) {
    try (FakeMongod mongod =
        FakeMongod.start(OURS.server(certificate, false), "127.0.0.1", MEMBER)) {
      return ask(mongod.address().port(), Duration.ofMinutes(1));
    }
  }

  @Test
  void aMongodSaysWhoItIs() {
    assertThat(ask(OURS.issue("db", HOST)))
        .isEqualTo(new RouteProbe.Result(RouteProbe.Stage.ANSWERED, "db-0:27017", "rs0"));
  }

  @Test
  void aCertificateForOtherNamesIsToldFromOneOfAnotherCa() {
    assertThat(ask(OURS.issue("db", "*.db.svc")))
        .isEqualTo(new RouteProbe.Result(RouteProbe.Stage.WRONG_NAME, "*.db.svc", ""));
    assertThat(ask(TestCertificate.of("db", HOST)).stage()).isEqualTo(RouteProbe.Stage.UNTRUSTED);
  }

  @Test
  void aClosedPortIsToldFromOneWithoutTls() throws IOException {
    try (ClosedPort closed = ClosedPort.reserve();
        ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(ask(closed.number(), Duration.ofMinutes(1)).stage())
          .isEqualTo(RouteProbe.Stage.REFUSED);
      assertThat(ask(silent.getLocalPort(), Duration.ofSeconds(1)).stage())
          .isEqualTo(RouteProbe.Stage.NO_TLS);
    }
  }
}
