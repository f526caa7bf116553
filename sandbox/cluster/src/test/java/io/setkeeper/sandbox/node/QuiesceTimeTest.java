package io.setkeeper.sandbox.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class QuiesceTimeTest {
  private static final int LENGTH = 4;

  @Test
  void aMongodsQuiescePeriodIsSetToOneSecond() throws IOException {
    try (ServerSocket server = listen()) {
      CompletableFuture<String> message = CompletableFuture.supplyAsync(() -> answer(server));
      shorten("mongod", "--dbpath", "/data", "--bind_ip", "127.0.0.1", "--port", port(server));
      assertThat(message.join())
          .contains("shutdownTimeoutMillisForSignaledShutdown\0\u00e8\u0003\0\0") // 1000
          .contains("admin");
    }
  }

  @Test
  void otherProcessesAreNotContacted() throws IOException {
    try (ServerSocket server = listen()) {
      shorten("keeper", "--bind_ip", "127.0.0.1", "--port", port(server));
      server.setSoTimeout(1); // a connection would already be in the backlog
      assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(server::accept);
    }
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  private static String port(ServerSocket server) {
    return Integer.toString(server.getLocalPort());
  }

  /** Calls the method for a shell with this command line, which waits for input. */
  private static void shorten(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", "read line"));
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).start();
    try {
      QuiesceTime.shorten(process.toHandle());
    } finally {
      process.destroyForcibly().onExit().join();
    }
  }

  /** Reads one message and sends a reply. */
  private static String answer(ServerSocket server) {
    try (Socket client = server.accept()) {
      byte[] length = client.getInputStream().readNBytes(LENGTH);
      byte[] rest = client.getInputStream().readNBytes(length[0] - LENGTH);
      client.getOutputStream().write(0);
      return new String(rest, ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
