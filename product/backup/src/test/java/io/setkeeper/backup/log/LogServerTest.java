package io.setkeeper.backup.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.log.LogProtocol;
import io.setkeeper.repository.log.LogQuery;
import io.setkeeper.repository.log.OplogScan;
import io.setkeeper.testkit.Strangers;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogServerTest {
  @Test
  void clientsWithoutThePasswordAreLimitedAndLockNobodyOut(@TempDir Path directory)
      throws Exception {
    BackupSettings settings =
        new BackupSettings(
            Map.of(
                BackupSettings.OF,
                "shop/mongo",
                "RESTIC_REPOSITORY",
                directory.resolve("repository").toString(),
                "RESTIC_PASSWORD",
                "secret"));
    LogServer server = new LogServer(settings, directory.resolve("cache"), OplogScan.Recent.NONE);
    try (ServerSocket listener = new ServerSocket(0, 500, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(
          new FutureTask<>(() -> {
            server.serve(listener);
            return true;
          }));
      try (Strangers strangers = new Strangers(listener.getLocalPort(), 300, "{\"token\": ");
          Socket cli = new Socket(listener.getInetAddress(), listener.getLocalPort())) {
        await().until(() -> strangers.open() == LogServer.MOST_CLIENTS - 1);
        String request = LogProtocol.request(new LogQuery(Instant.EPOCH, 1), "secret");
        cli.getOutputStream().write((request + "\n").getBytes(UTF_8));

        assertThat(
                new BufferedReader(new InputStreamReader(cli.getInputStream(), UTF_8)).readLine())
            .contains("heartbeat");
      }
    }
  }
}
