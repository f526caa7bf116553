package io.setkeeper.remote.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Strangers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TunnelTest {
  private static final HostPort ELSEWHERE = new HostPort("api.example", 6443);
  private HttpServer server = start();

  private static HttpServer start() {
    try {
      return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  @BeforeEach
  void serve() {
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 5);
          exchange.getResponseBody().write("hello".getBytes(StandardCharsets.US_ASCII));
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private static String get(Tunnel tunnel) throws IOException, InterruptedException {
    try (HttpClient client =
        HttpClient.newBuilder().proxy(ProxySelector.of(tunnel.address())).build()) {
      HttpRequest request = HttpRequest.newBuilder(URI.create("http://api.example/")).build();
      return client.send(request, BodyHandlers.ofString()).body();
    }
  }

  @Test
  void unfinishedRequestsAreLimitedAndLockNobodyOut() throws Exception {
    HostPort target = new HostPort("127.0.0.1", server.getAddress().getPort());
    try (Tunnel tunnel = Tunnel.open(target, Optional.empty());
        Strangers strangers =
            new Strangers(tunnel.address().getPort(), Tunnel.MOST_CLIENTS + 10, "CONNECT ")) {
      await().until(() -> strangers.open() == Tunnel.MOST_CLIENTS);
      assertThat(get(tunnel)).isEqualTo("hello");
    }
  }

  @Test
  void itLeadsToItsServerWhateverNameTheClientUses() throws Exception {
    HostPort target = new HostPort("127.0.0.1", server.getAddress().getPort());
    try (Tunnel tunnel = Tunnel.open(target, Optional.empty())) {
      assertThat(get(tunnel)).isEqualTo("hello");
      assertThat(tunnel.failure()).isEmpty();
    }
  }

  @Test
  void aProxyThatWantsAPasswordGetsIt() throws Exception {
    try (TestProxy proxy = new TestProxy(server.getAddress().getPort());
        Tunnel tunnel =
            Tunnel.open(
                ELSEWHERE,
                Optional.of(ProxyAddress.parse("http://ann:secret@127.0.0.1:" + proxy.port())))) {
      assertThat(get(tunnel)).isEqualTo("hello");
      assertThat(proxy.requests())
          .singleElement()
          .asString()
          .contains(
              "CONNECT api.example:6443 HTTP/1.1", "Proxy-Authorization: Basic YW5uOnNlY3JldA==");
    }
  }

  @Test
  void aSocksProxyLooksUpTheServersName() throws Exception {
    try (TestProxy proxy = new TestProxy(server.getAddress().getPort());
        Tunnel tunnel =
            Tunnel.open(
                ELSEWHERE, Optional.of(ProxyAddress.parse("socks5://127.0.0.1:" + proxy.port())))) {
      assertThat(get(tunnel)).isEqualTo("hello");
      assertThat(proxy.requests()).containsExactly("SOCKS api.example");
    }
  }

  @Test
  void aProxyThatIsNotThereIsNamed() throws Exception {
    try (ClosedPort port = ClosedPort.reserve();
        Tunnel tunnel =
            Tunnel.open(ELSEWHERE, Optional.of(ProxyAddress.parse("127.0.0.1:" + port.number())))) {
      get(tunnel);
      assertThat(tunnel.failure())
          .hasValueSatisfying(why -> assertThat(why).contains("127.0.0.1:" + port.number()));
    }
  }

  @Test
  void aPasswordIsNotPrinted() {
    assertThat(ProxyAddress.parse("http://ann:secret@proxy.example"))
        .hasToString("http://proxy.example:80");
  }

  @Test
  void anAddressWithoutAHostIsRefused() {
    assertThatThrownBy(() -> ProxyAddress.parse("http:///")).hasMessageContaining("proxy");
  }
}
