package io.setkeeper.keeper.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.testkit.Strangers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The real callers of the endpoints, while strangers hold all the connections they can get. */
class LimitsTest {
  private static final String UNFINISHED = "GET /metrics HTTP/1.1\r\nCookie: ";
  private static final String PROBE = "GET /readyz HTTP/1.1\r\nUser-Agent: kube-probe/1.34\r\n\r\n";
  private static final String HOOK =
      "GET /prestop HTTP/1.1\r\nUser-Agent: kube-lifecycle/1.34\r\n\r\n";
  private static final String RESTART_PROBE =
      "POST /restart-probe HTTP/1.0\r\nContent-Length: 0\r\n\r\n";
  private static final String REPORT = "POST /backup HTTP/1.1\r\nContent-Length: 4\r\n\r\ndone";
  private static final String METRICS = "x".repeat(400_000);

  private final CountDownLatch released = new CountDownLatch(1);
  private final AtomicInteger calls = new AtomicInteger();
  @AutoClose private Endpoints endpoints;

  @BeforeEach
  void start() throws IOException {
    endpoints = listen(Duration.ofHours(1));
  }

  @Test
  void unfinishedRequestsDisplaceNeitherAProbeNorAHookNorAReport() throws IOException {
    try (Socket hook = send(HOOK);
        Socket restartProbe = send(RESTART_PROBE);
        Strangers silent = new Strangers(port(), 1500, "", 500).reconnecting();
        Strangers talking =
            new Strangers(port(), 500, UNFINISHED + "x".repeat(7000)).reconnecting()) {
      await().until(() -> silent.reconnects() > 500 && talking.reconnects() > 500);
      for (int i = 0; i < 3; i++) {
        assertThat(ask(PROBE)).endsWith("ready\n");
        assertThat(ask(REPORT)).endsWith("done\n");
      }
      released.countDown();

      assertThat(answer(hook)).contains("200 OK");
      assertThat(answer(restartProbe)).contains("410");
    }
  }

  @Test
  void theOldestUnfinishedRequestsAreClosed() {
    try (Strangers old = new Strangers(port(), 50, UNFINISHED);
        Strangers young = new Strangers(port(), Acceptor.MOST_UNFINISHED, UNFINISHED)) {
      await().until(() -> old.open() == 0);
      assertThat(young.open()).isEqualTo(Acceptor.MOST_UNFINISHED);
    }
  }

  @Test
  void longRequestsDisplaceOnlyLongOnes() throws IOException {
    try (Socket probe = send("GET /readyz HTTP/1.1\r\n");
        Strangers strangers = new Strangers(port(), 100, UNFINISHED + "x".repeat(30_000))) {
      await().until(() -> strangers.open() < 20);
      probe.getOutputStream().write("\r\n".getBytes(UTF_8));

      assertThat(answer(probe)).endsWith("ready\n");
    }
  }

  @Test
  void aRequestThatKeepsTricklingInRunsOutOfTime() throws IOException {
    endpoints.close();
    endpoints = listen(Duration.ofMillis(300));
    try (Socket client = send(UNFINISHED)) {
      await().pollInterval(Duration.ofMillis(20)).until(() -> !canSendMore(client));
    }
  }

  @Test
  void clientsThatDoNotReadTheirAnswersAreClosed() throws IOException {
    try (Strangers strangers = new Strangers(port(), 200, "GET /metrics HTTP/1.1\r\n\r\n")) {
      assertThat(ask("GET /metrics HTTP/1.1\r\n\r\n")).endsWith(METRICS + "\n");
      assertThat(strangers.open()).isLessThan(10);
    }
  }

  @Test
  void theKubeletsHookHasAPlaceInAFullQueueAndAllRequestsShareTheCalls() throws IOException {
    assertThat(ask(PROBE)).endsWith("ready\n");
    try (Strangers strangers =
        new Strangers(port(), 1000, "GET /prestop HTTP/1.1\r\n\r\n", 400).reconnecting()) {
      await().until(() -> strangers.reconnects() > 500);
      try (Socket hook = send(HOOK)) {
        int before = strangers.reconnects();
        await().until(() -> strangers.reconnects() > before + 1000);
        assertThat(ask(PROBE)).endsWith("ready\n");
        assertThat(calls).hasValue(1);
        released.countDown();

        assertThat(answer(hook)).contains("200 OK");
      }
    }
  }

  @Test
  void aRequestDoesNotGetTheAnswerOfAnEarlierCall() throws IOException {
    try (Socket first = send(HOOK)) {
      await().until(() -> calls.get() == 1);
      try (Socket second = send(HOOK);
          Socket third = send(HOOK)) {
        assertThat(ask(PROBE)).endsWith("ready\n");
        released.countDown();

        assertThat(answer(first)).endsWith("call 1\n");
        assertThat(answer(second)).endsWith("call 2\n");
        assertThat(answer(third)).endsWith("call 2\n");
      }
    }
  }

  @Test
  void aRestartProbeThatFindsItsQueueFullPassesAndLearnsOfTheRestartNextTime() throws IOException {
    try (Strangers strangers = new Strangers(port(), 300, RESTART_PROBE).reconnecting()) {
      await().until(() -> strangers.reconnects() > 100);
      assertThat(ask(RESTART_PROBE)).startsWith("HTTP/1.1 503");
      assertThat(ask(REPORT)).endsWith("done\n");
      released.countDown();

      await().until(() -> ask(RESTART_PROBE), it -> it.startsWith("HTTP/1.1 410"));
    }
  }

  @Test
  void clientsThatHaveLeftFreeTheirPlaces() throws IOException {
    try (Strangers strangers = new Strangers(port(), 300, RESTART_PROBE)) {
      await().until(() -> strangers.open() == PathQueue.MOST_WAITING);
    }
    assertThat(ask(PROBE)).endsWith("ready\n");
    try (Socket restartProbe = send(RESTART_PROBE)) {
      restartProbe.shutdownOutput();
      assertThat(ask(PROBE)).endsWith("ready\n");
      released.countDown();

      assertThat(answer(restartProbe)).startsWith("HTTP/1.1 410");
    }
  }

  private Endpoints listen(Duration timeout) throws IOException {
    return new Endpoints(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        Map.of(
            "/readyz", () -> EndpointResponse.ok("ready"),
            "/metrics", () -> EndpointResponse.ok(METRICS),
            "/prestop", () -> held(200, "call " + calls.incrementAndGet())),
        Map.of("/backup", EndpointResponse::ok, "/restart-probe", _ -> held(410, "restart")),
        timeout);
  }

  private EndpointResponse held(int status, String line) {
    try {
      released.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return EndpointResponse.text(status, line);
  }

  private static boolean canSendMore(Socket client) {
    try {
      client.getOutputStream().write('x');
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private int port() {
    return endpoints.address().getPort();
  }

  private String ask(String request) throws IOException {
    try (Socket client = send(request)) {
      return answer(client);
    }
  }

  private Socket send(String request) throws IOException {
    Socket client = new Socket(InetAddress.getLoopbackAddress(), port());
    client.setSoTimeout(20_000);
    client.getOutputStream().write(request.getBytes(UTF_8));
    return client;
  }

  private static String answer(Socket client) throws IOException {
    return new String(client.getInputStream().readAllBytes(), UTF_8);
  }
}
