package io.setkeeper.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.setkeeper.testkit.Strangers;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.bson.BsonDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReplicaSetProxyTest {
  private static final int FIRST_PORT = 27417;
  private static final int TIMEOUT_MILLIS = 20_000;
  private static final byte[] GREETING = Wire.msg(1, 2, 0, BsonDocument.parse("{from: 'echo'}"));
  private static final byte[] PING = Wire.msg(9, 0, 0, BsonDocument.parse("{ping: 1}"));

  private final EchoMember member = new EchoMember(GREETING);
  private ReplicaSetProxy proxies = new ReplicaSetProxy(FIRST_PORT, Map.of());

  @AfterEach
  void close() {
    proxies.close();
    member.close();
  }

  @Test
  void silentClientsAreLimitedAndDisplaceNoDriver() throws IOException {
    proxies.update(Map.of(member(0), new Upstream.Routable(member.upstream(), member.upstream())));
    try (Socket driver = connect(0)) {
      driver.getOutputStream().write(PING);
      greeted(driver);
      assertThat(driver.getInputStream().readNBytes(PING.length)).isEqualTo(PING);
      try (Strangers strangers = new Strangers(port(0), MemberProxy.MOST_CLIENTS + 10, "")) {
        await().until(() -> strangers.open() == MemberProxy.MOST_CLIENTS - 1);
        driver.getOutputStream().write(PING);
        assertThat(driver.getInputStream().readNBytes(PING.length)).isEqualTo(PING);
        try (Socket next = connect(0)) {
          next.getOutputStream().write(PING);
          greeted(next);
        }
      }
    }
  }

  @Test
  void aClientThatHasEndedItsOutputStillGetsReplies() throws IOException {
    open(0);
    try (Socket client = connect(0)) {
      client.getOutputStream().write(PING);
      client.shutdownOutput();

      assertThat(client.getInputStream().readAllBytes()).isEqualTo(Wire.concat(GREETING, PING));
    }
  }

  @Test
  void aMessageOfManyMegabytesPassesBothWays() throws Exception {
    byte[] body = new byte[40_000_000];
    new Random(1).nextBytes(body);
    byte[] large = Wire.message(9, 0, 2013, body);
    open(0);
    try (Socket client = connect(0)) {
      CompletableFuture<byte[]> received =
          CompletableFuture.supplyAsync(() -> readAll(client), Thread::startVirtualThread);
      client.getOutputStream().write(large);
      client.shutdownOutput();

      assertThat(Arrays.equals(received.get(), Wire.concat(GREETING, large))).isTrue();
    }
  }

  @Test
  void aTlsHandshakePassesThroughToAMemberWithARoutableName() throws IOException {
    byte[] handshake = Arrays.copyOf(new byte[] {0x16, 3, 1, 0x7f}, 64);
    try (EchoMember direct = new EchoMember(new byte[0])) {
      proxies.update(
          Map.of(member(0), new Upstream.Routable(member.upstream(), direct.upstream())));
      try (Socket client = connect(0)) {
        client.getOutputStream().write(handshake);
        client.shutdownOutput();

        assertThat(client.getInputStream().readAllBytes()).isEqualTo(handshake);
      }
    }
  }

  @Test
  void anUnreachableMemberClosesTheClientsConnectionAtOnce() throws IOException {
    proxies.update(
        Map.of(
            member(0),
            () -> {
              throw new ConnectException("nobody there");
            }));
    try (Socket client = connect(0)) {
      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void removingAMemberClosesItsConnections() throws IOException {
    open(0, 1);
    try (Socket gone = connect(0);
        Socket stays = connect(1)) {
      greeted(gone);
      greeted(stays);

      open(1);

      assertThat(ended(gone)).isTrue();
      stays.getOutputStream().write(PING);
      assertThat(stays.getInputStream().readNBytes(PING.length)).isEqualTo(PING);
    }
  }

  @Test
  void removingAMemberClosesItsProxy() throws IOException {
    open(0);
    int port = port(0);

    proxies.update(Map.of());

    assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
        .isInstanceOf(ConnectException.class);
  }

  @Test
  void newConnectionsGoToTheMembersNewAddress() throws IOException {
    byte[] elsewhere = Wire.msg(1, 2, 0, BsonDocument.parse("{from: 'elsewhere'}"));
    open(0);
    try (EchoMember moved = new EchoMember(elsewhere);
        Socket before = connect(0)) {
      greeted(before);

      proxies.update(Map.of(member(0), moved.upstream()));

      try (Socket after = connect(0)) {
        assertThat(after.getInputStream().readNBytes(elsewhere.length)).isEqualTo(elsewhere);
      }
    }
  }

  @Test
  void aMemberKeepsItsPortWhileOthersChange() throws IOException {
    open(0, 1);
    int port = port(1);

    open(1, 2);

    assertThat(port(1)).isEqualTo(port);
  }

  @Test
  void aMemberThatComesBackGetsItsOldPort() throws IOException {
    open(0, 1);
    int port = port(0);
    open(1);

    open(0, 1, 2);

    assertThat(port(0)).isEqualTo(port);
  }

  @Test
  void rememberedPortsAreTheSameAfterARestart() throws IOException {
    open(0, 1, 2);
    Map<MemberAddress, Integer> before = proxies.ports();
    proxies.close();

    proxies = new ReplicaSetProxy(FIRST_PORT, proxies.rememberedPorts());
    open(2, 1, 0);

    assertThat(proxies.ports()).isEqualTo(before);
  }

  @Test
  void aPortInUseIsReplacedByTheNextFreeOne() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      proxies = new ReplicaSetProxy(FIRST_PORT, Map.of(member(0), other.getLocalPort()));

      open(0);

      assertThat(port(0)).isGreaterThan(other.getLocalPort());
    }
  }

  @Test
  void withoutAFreePortNothingChanges() throws IOException {
    open(0);
    Map<MemberAddress, Integer> before = proxies.ports();
    try (ReplicaSetProxy last = new ReplicaSetProxy(65535, Map.of())) {
      assertThatThrownBy(
              () -> last.update(Map.of(member(0), member.upstream(), member(1), member.upstream())))
          .isInstanceOf(BindException.class)
          .hasMessageContaining("No port from 65535");
      assertThat(last.ports()).isEmpty();
    }
    assertThat(proxies.ports()).isEqualTo(before);
  }

  @Test
  void aTlsClientIsDisconnected() throws IOException {
    byte[] clientHello = new byte[64];
    System.arraycopy(new byte[] {0x16, 3, 1, 2, 0, 1}, 0, clientHello, 0, 6);
    open(0);
    try (Socket client = connect(0)) {
      greeted(client);
      client.getOutputStream().write(clientHello);

      assertThat(ended(client)).isTrue();
    }
  }

  @Test
  void closingTheProxiesClosesEveryConnection() throws IOException {
    open(0);
    try (Socket client = connect(0)) {
      greeted(client);

      proxies.close();

      assertThat(ended(client)).isTrue();
      assertThatThrownBy(() -> open(0)).isInstanceOf(IllegalStateException.class);
    }
  }

  private void open(Integer... ordinals) throws IOException {
    Map<MemberAddress, Upstream> members = new HashMap<>();
    List.of(ordinals).forEach(ordinal -> members.put(member(ordinal), member.upstream()));
    proxies.update(members);
  }

  private int port(int ordinal) {
    return proxies.ports().getOrDefault(member(ordinal), 0);
  }

  private Socket connect(int ordinal) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(ordinal));
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return socket;
  }

  private static void greeted(Socket client) throws IOException {
    assertThat(client.getInputStream().readNBytes(GREETING.length)).isEqualTo(GREETING);
  }

  /**
   * Whether the other side ended or reset the connection. A read timeout of this test does not
   * count.
   */
  private static boolean ended(Socket client) throws IOException {
    try {
      return client.getInputStream().read() < 0;
    } catch (java.net.SocketException reset) {
      return true;
    }
  }

  private static byte[] readAll(Socket client) {
    try {
      return client.getInputStream().readAllBytes();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private static MemberAddress member(int ordinal) {
    return new MemberAddress("mongo-" + ordinal + ".mongo.default.svc.cluster.local", 27017);
  }
}
