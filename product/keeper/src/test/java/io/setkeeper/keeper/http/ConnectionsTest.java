package io.setkeeper.keeper.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The endpoints as a client sees them on the wire. */
class ConnectionsTest {
  private static final String PROBE = "GET /readyz HTTP/1.1\r\nHost: pod\r\n\r\n";
  private static final String HOOK = "GET /prestop HTTP/1.1\r\n\r\n";
  private static final String POST = "POST /backup HTTP/1.1\r\n";

  private final Semaphore mayEnd = new Semaphore(0);
  @AutoClose private Endpoints endpoints;

  @BeforeEach
  void start() throws IOException {
    endpoints = listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PROBE,
        "GET /readyz HTTP/1.0\r\n\r\n",
        "GET http://pod:8427/ready%7A?verbose HTTP/1.1\r\n\r\n",
        "PUT /readyz HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n0\r\n\r\n",
        PROBE + PROBE
      })
  void aConnectionGetsOneAnswerAndIsClosed(String request) throws IOException {
    assertThat(ask(request).split("\r\n", -1))
        .containsExactly(
            "HTTP/1.1 200 OK",
            "Content-Type: text/plain; charset=utf-8",
            "Content-Length: 6",
            "Connection: close",
            "",
            "ready\n");
  }

  @Test
  void headGetsNoBody() throws IOException {
    assertThat(ask("HEAD /readyz HTTP/1.1\r\n\r\n"))
        .startsWith("HTTP/1.1 200")
        .endsWith("\r\n\r\n");
  }

  @Test
  void aRequestThatTakesSeveralReadsArrivesWhole() throws IOException {
    String text = "备".repeat(10_000);
    for (int padding = 960; padding < 980; padding++) { // a read ends within the empty line
      assertThat(
              ask(POST + "content-LENGTH: 30000\r\nX: " + "x".repeat(padding) + "\r\n\r\n" + text))
          .contains("Content-Length: 30001")
          .endsWith("\r\n" + text + "\n");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "hello",
        "PRI * HTTP/2.0",
        "GET /%zz HTTP/1.1",
        POST + "Content-Length: -1",
        POST + "Content-Length: 99999999999",
        POST + "Content-Length: 0\r\nContent-Length: 1"
      })
  void aMalformedRequestIsRefused(String head) throws IOException {
    assertThat(ask(head + "\r\n\r\n")).startsWith("HTTP/1.1 400");
  }

  @Test
  void aClientThatSendsTooMuchLearnsTheLimit() throws IOException {
    String much = "x".repeat(8_000_000);
    assertThat(ask(POST + "X: " + much)).contains("400", "more than 32768 bytes");
    assertThat(ask(POST + "Content-Length: 8000000\r\n\r\n" + much))
        .contains("400", "more than 65536 bytes");
  }

  @Test
  void aPostInChunksIsAskedForItsLength() throws IOException {
    assertThat(ask(POST + "Transfer-Encoding: chunked\r\n\r\n0\r\n\r\n"))
        .startsWith("HTTP/1.1 411");
  }

  @Test
  void halfAReportIsNotTaken() throws IOException {
    try (Socket client = send(POST + "Content-Length: 8\r\n\r\nhalf")) {
      client.shutdownOutput();
      assertThat(answer(client)).isEmpty();
    }
  }

  @Test
  void aProbeWaitsNeitherForAHookNorForASilentClient() throws IOException {
    try (Socket hook = send(HOOK);
        Socket _ = send("GET /rea")) {
      await().until(mayEnd::hasQueuedThreads);
      assertThat(ask(PROBE)).endsWith("ready\n");
      mayEnd.release();
      assertThat(answer(hook)).endsWith("go\n");
    }
  }

  @Test
  void closingEndsTheWaitingHooksAndFreesTheAddress() throws IOException {
    try (Socket first = send(HOOK);
        Socket second = send(HOOK)) {
      await().until(mayEnd::hasQueuedThreads);
      assertThat(ask(PROBE)).endsWith("ready\n"); // so both hooks have been read
      endpoints.close();
      endpoints = listen(endpoints.address());
      assertThat(answer(first) + answer(second)).isEmpty();
      await().until(() -> !mayEnd.hasQueuedThreads());
    }
  }

  private Endpoints listen(InetSocketAddress address) throws IOException {
    return new Endpoints(
        address,
        Map.of(
            "/readyz",
            () -> EndpointResponse.ok("ready"),
            "/prestop",
            () -> {
              mayEnd.acquire();
              return EndpointResponse.ok("go");
            }),
        Map.of("/backup", EndpointResponse::ok));
  }

  private String ask(String request) throws IOException {
    try (Socket client = send(request)) {
      return answer(client);
    }
  }

  private Socket send(String request) throws IOException {
    Socket client = new Socket(InetAddress.getLoopbackAddress(), endpoints.address().getPort());
    client.setSoTimeout(20_000);
    client.getOutputStream().write(request.getBytes(UTF_8));
    return client;
  }

  private static String answer(Socket client) throws IOException {
    return new String(client.getInputStream().readAllBytes(), UTF_8);
  }
}
