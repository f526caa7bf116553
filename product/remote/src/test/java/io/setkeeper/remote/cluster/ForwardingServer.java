package io.setkeeper.remote.cluster;

import io.setkeeper.testkit.TcpServer;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A fake API server that serves port-forward, as Kubernetes does over WebSocket. Each message
 * begins with its channel (0 for data, 1 for errors), and each channel begins with the port. The
 * server sends back whatever is sent to the pod's port. It also serves exec, in a pod that is not
 * ready. Every command prints the bytes 0 to 255.
 */
final class ForwardingServer implements AutoCloseable {
  private static final String WEB_SOCKET = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  private static final String POD =
      """
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db-0", "namespace": "shop"},
       "spec": {"containers": [{"name": "mongo"}]}}
      """;

  private final TcpServer server;
  private final Optional<String> refusal;
  private final List<String> requests = new CopyOnWriteArrayList<>();

  /** Starts the server. */
  ForwardingServer(Optional<String> refusal) {
    this.refusal = refusal;
    this.server = TcpServer.start(this::serve);
  }

  String url() {
    return "http://127.0.0.1:" + server.port();
  }

  /** The request lines so far. */
  List<String> requests() {
    return requests;
  }

  private void serve(Socket socket) throws IOException {
    String key = readRequest(socket);
    OutputStream out = socket.getOutputStream();
    if (key.isEmpty()) {
      out.write(
          "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
              .formatted(POD.length(), POD)
              .getBytes(StandardCharsets.US_ASCII));
      return;
    }
    if (refusal.isPresent()) {
      out.write(
          ("HTTP/1.1 " + refusal.get() + "\r\nContent-Length: 0\r\n\r\n")
              .getBytes(StandardCharsets.US_ASCII));
      return;
    }
    out.write(
        """
        HTTP/1.1 101 Switching Protocols\r
        Upgrade: websocket\r
        Connection: Upgrade\r
        Sec-WebSocket-Accept: %s\r
        Sec-WebSocket-Protocol: v4.channel.k8s.io\r
        \r
        """
            .formatted(accepted(key))
            .getBytes(StandardCharsets.US_ASCII));
    if (requests.getLast().contains("/exec?")) {
      for (int i = 0; i < 256; i++) {
        frame(out, new byte[] {1, (byte) i});
      }
      frame(out, "\3{\"status\": \"Success\"}".getBytes(StandardCharsets.US_ASCII));
      echo(new DataInputStream(socket.getInputStream()), OutputStream.nullOutputStream());
      return;
    }
    frame(out, new byte[] {0, 0x69, (byte) 0x89});
    frame(out, new byte[] {1, 0x69, (byte) 0x89});
    echo(new DataInputStream(socket.getInputStream()), out);
  }

  private String readRequest(Socket socket) throws IOException {
    BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII), 1);
    requests.add(String.valueOf(lines.readLine()));
    String key = "";
    for (String line = lines.readLine(); line != null && !line.isEmpty(); line = lines.readLine()) {
      if (line.toLowerCase(Locale.ROOT).startsWith("sec-websocket-key:")) {
        key = line.substring(line.indexOf(':') + 1).strip();
      }
    }
    return key;
  }

  private static String accepted(String key) {
    try {
      return Base64.getEncoder()
          .encodeToString(
              MessageDigest.getInstance("SHA-1")
                  .digest((key + WEB_SOCKET).getBytes(StandardCharsets.US_ASCII)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void echo(DataInputStream in, OutputStream out) throws IOException {
    while (true) {
      int kind = in.readUnsignedByte() & 0x0F;
      int length = in.readUnsignedByte() & 0x7F;
      byte[] mask = in.readNBytes(4);
      byte[] message = in.readNBytes(length == 126 ? in.readUnsignedShort() : length);
      for (int i = 0; i < message.length; i++) {
        message[i] ^= mask[i % 4];
      }
      if (kind == 8) {
        return;
      }
      if (kind == 2) {
        frame(out, message);
      }
    }
  }

  private static synchronized void frame(OutputStream out, byte[] message) throws IOException {
    byte[] frame = new byte[message.length + 2];
    frame[0] = (byte) 0x82;
    frame[1] = (byte) message.length;
    System.arraycopy(message, 0, frame, 2, message.length);
    out.write(frame);
    out.flush();
  }

  @Override
  public void close() {
    server.close();
  }
}
