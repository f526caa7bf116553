package io.setkeeper.keeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Strangers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sidecar's process with the heap that it has in a pod. It exits when that is full. */
class SidecarFloodTest {
  private static final String COOKIE = "GET /metrics HTTP/1.1\r\nCookie: " + "x".repeat(7000);
  private static final String HALF_A_REPORT =
      "POST /backup HTTP/1.1\r\nContent-Length: 65000\r\n\r\n" + "x".repeat(30_000);

  private final int port = ClosedPort.free();
  @AutoClose private final ClosedPort nobody = ClosedPort.reserve();

  @Test
  void thousandsOfSlowClientsNeitherEndTheSidecarNorFailItsProbe(@TempDir Path directory)
      throws Exception {
    Process sidecar = start(directory);
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .failFast(() -> !sidecar.isAlive())
          .ignoreExceptions()
          .until(this::isLive);
      try (Strangers unfinished = new Strangers(port, 3000, COOKIE, 1000).reconnecting();
          Strangers _ = new Strangers(port, 500, HALF_A_REPORT);
          Strangers _ = new Strangers(port, 500, "GET /prestop HTTP/1.1\r\n\r\n", 500);
          Strangers _ = new Strangers(port, 500, "GET /metrics HTTP/1.1\r\n\r\n")) {
        do {
          assertThat(isLive()).isTrue();
        } while (unfinished.reconnects() < 3000);
      }

      assertThat(isLive()).isTrue();
    } finally {
      sidecar.destroyForcibly().waitFor();
    }
  }

  private Process start(Path directory) throws IOException {
    Files.writeString(directory.resolve("token"), "token");
    Files.writeString(directory.resolve("namespace"), "shop");
    Files.writeString(directory.resolve("ca.crt"), Authority.named("cluster").pem());
    ProcessBuilder process =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@" + Checkout.ROOT.resolve("cli/src/main/dist/jvm/keeper"),
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName());
    process.environment().clear();
    process
        .environment()
        .putAll(
            Map.of(
                "HOSTNAME",
                "mongo-0",
                "MONGO_SIDECAR_POD_LABELS",
                "role=mongo",
                "SETKEEPER_SERVICE_ACCOUNT_DIR",
                directory.toString(),
                "KUBERNETES_SERVICE_HOST",
                "127.0.0.1",
                "KUBERNETES_SERVICE_PORT",
                Integer.toString(nobody.number()),
                "MONGO_PORT",
                Integer.toString(nobody.number()),
                "SETKEEPER_HTTP_HOST",
                "127.0.0.1",
                "SETKEEPER_HTTP_PORT",
                Integer.toString(port)));
    return process
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("log").toFile())
        .start();
  }

  private boolean isLive() throws IOException {
    try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
      probe.setSoTimeout(20_000);
      probe.getOutputStream().write("GET /healthz HTTP/1.1\r\n\r\n".getBytes(UTF_8));
      return new String(probe.getInputStream().readAllBytes(), UTF_8).startsWith("HTTP/1.1 200");
    }
  }
}
