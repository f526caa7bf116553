package io.setkeeper.remote.cluster;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.testkit.Strangers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForwardsTest {
  @TempDir private Path directory = Path.of("");

  private static Pod pod(boolean running) {
    return new Pod(
        "db-0",
        0,
        "uid",
        new HostPort("db-0.db.shop.svc.cluster.local", 27017),
        Optional.of("10.0.0.7"),
        running,
        Optional.empty(),
        Optional.empty());
  }

  private Kube kube(ForwardingServer server) throws IOException {
    String kubeconfig =
        """
        current-context: x
        contexts: [{name: x, context: {cluster: c}}]
        clusters: [{name: c, cluster: {server: '%s'}}]
        """
            .formatted(server.url());
    return Kube.open(Files.writeString(directory.resolve("kubeconfig"), kubeconfig));
  }

  private static void send(HostPort address, String text) throws IOException {
    try (Socket socket = new Socket(address.host(), address.port())) {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
      assertThat(socket.getInputStream().readNBytes(text.length()))
          .asString(StandardCharsets.US_ASCII)
          .isEqualTo(text);
    }
  }

  @Test
  void aCommandsWholeOutputArrivesAlsoFromAPodThatIsNotReady() throws Exception {
    try (ForwardingServer server = new ForwardingServer(Optional.empty());
        Kube kube = kube(server)) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      Ref pod = Ref.to(Kind.POD, "shop", "db-0");

      assertThat(kube.exec(pod, "mongo", Duration.ofMinutes(1), out, "cat", "a b+c")).isEmpty();
      assertThat(out.toByteArray()).hasSize(256).startsWith(0, 1).endsWith(-2, -1);
      assertThat(server.requests().getLast()).contains("command=cat&command=a%20b%2Bc");
    }
  }

  @Test
  void silentClientsAreLimitedAndLockNobodyOut() throws IOException {
    try (ForwardingServer server = new ForwardingServer(Optional.empty());
        Kube kube = kube(server);
        Forwards forwards = new Forwards(kube, "shop")) {
      HostPort address = forwards.to(pod(true)).orElseThrow();
      try (Strangers strangers = new Strangers(address.port(), Forward.MOST_CLIENTS + 10, "")) {
        await().until(() -> strangers.open() == Forward.MOST_CLIENTS);
        send(address, "hello");
      }
      assertThat(server.requests()).hasSize(1);
    }
  }

  @Test
  void whatIsSentToTheLocalPortReachesThePodsPortAndBack() throws IOException {
    try (ForwardingServer server = new ForwardingServer(Optional.empty());
        Kube kube = kube(server);
        Forwards forwards = new Forwards(kube, "shop")) {
      HostPort address = forwards.to(pod(true)).orElseThrow();
      send(address, "hello");
      send(address, "again");

      assertThat(forwards.to(pod(true))).contains(address);
      assertThat(server.requests())
          .allMatch(r -> r.contains("/namespaces/shop/pods/db-0/portforward?ports=27017"));
    }
  }

  @Test
  void thePodsAddressIsNotUsedWhileTheApiServerForwards() throws IOException {
    try (ForwardingServer server = new ForwardingServer(Optional.empty());
        Kube kube = kube(server);
        Forwards forwards = new Forwards(kube, "shop")) {
      send(forwards.to(pod(true)).orElseThrow(), "hello");

      assertThat(forwards.isOpen("db-0")).isTrue();
      assertThat(forwards.bypass().to(pod(true))).isEmpty();
    }
  }

  @Test
  void theLocalPortIsClosedAtTheEnd() throws IOException {
    try (ForwardingServer server = new ForwardingServer(Optional.empty());
        Kube kube = kube(server)) {
      Forwards forwards = new Forwards(kube, "shop");
      HostPort address = forwards.to(pod(true)).orElseThrow();
      forwards.close();

      // The socket itself is closed only when its selector has run once more.
      await().atMost(1, MINUTES).until(() -> !accepts(address));
    }
  }

  private static boolean accepts(HostPort address) {
    try (Socket socket = new Socket(address.host(), address.port())) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  @Test
  void aMissingRightIsNamedAndThePodsAddressIsTheOtherWay() throws IOException {
    try (ForwardingServer server = new ForwardingServer(Optional.of("403 Forbidden"));
        Kube kube = kube(server);
        Forwards forwards = new Forwards(kube, "shop")) {
      HostPort address = forwards.to(pod(true)).orElseThrow();
      try (Socket socket = new Socket(address.host(), address.port())) {
        socket.getOutputStream().write(1);
      }

      await()
          .atMost(1, MINUTES)
          .untilAsserted(() ->
              assertThat(forwards.failure(pod(true), new Mongod.Unknown("no answer", false)).why())
                  .contains("may not create pods/portforward in namespace shop"));
      assertThat(forwards.isOpen("db-0")).isFalse();
      assertThat(forwards.bypass().to(pod(true))).contains(new HostPort("10.0.0.7", 27017));
    }
  }

  @Test
  void noPortIsOpenedToAPodThatDoesNotRun() throws IOException {
    try (ForwardingServer server = new ForwardingServer(Optional.empty());
        Kube kube = kube(server);
        Forwards forwards = new Forwards(kube, "shop")) {
      assertThat(forwards.to(pod(false))).isEmpty();
    }
  }

  @Test
  void aCheckOfThePortCostsNoConnectionToTheApiServer() throws IOException {
    try (ForwardingServer server = new ForwardingServer(Optional.empty());
        Kube kube = kube(server);
        Forwards forwards = new Forwards(kube, "shop")) {
      HostPort address = forwards.to(pod(true)).orElseThrow();
      try (Socket check = new Socket(address.host(), address.port())) {
        check.shutdownOutput();
        assertThat(check.getInputStream().read()).isEqualTo(-1);
      }

      send(address, "hello");

      assertThat(server.requests()).hasSize(1);
    }
  }
}
