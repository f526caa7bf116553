package io.setkeeper.server.mongod;

import io.setkeeper.remote.Environment;
import io.setkeeper.remote.http.EnvironmentProxies;
import io.setkeeper.remote.http.ProxyAddress;
import io.setkeeper.remote.http.Tunnel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A file on a web server, with the connection to it open. */
record RemoteFile(HttpURLConnection connection, Optional<Tunnel> tunnel) implements AutoCloseable {
  private static final Duration SILENCE = Duration.ofSeconds(30);

  /**
   * Asks for a file, through the environment's proxy if there is one, and waits for the server's
   * answer.
   *
   * @param timeout how long to wait. This includes the look-up of the server's name, which has no
   *     time-out of its own.
   * @throws IOException if the server does not answer in time
   */
  static RemoteFile open(String text, Environment environment, Duration timeout)
      throws IOException {
    try {
      URI address = webAddress(text);
      Optional<ProxyAddress> proxy = new EnvironmentProxies(environment).to(address);
      if (proxy.isEmpty()) {
        return new RemoteFile(ask(address, Proxy.NO_PROXY, timeout), Optional.empty());
      }
      Tunnel tunnel = Tunnel.open(Tunnel.destination(address), proxy);
      try {
        Proxy local = new Proxy(Proxy.Type.HTTP, tunnel.address());
        return new RemoteFile(ask(address, local, timeout), Optional.of(tunnel));
      } catch (IOException e) {
        Optional<String> why = tunnel.failure();
        tunnel.close();
        throw why.isPresent() ? new IOException(why.get(), e) : e;
      }
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static URI webAddress(String text) {
    URI address = URI.create(text);
    if (address.getRawAuthority() == null
        || !String.valueOf(address.getScheme()).matches("(?i)https?")) {
      throw new IllegalArgumentException(
          "it is not a URL; %s must begin with https:// or http://"
              .formatted(MongodDownload.SERVER_VARIABLE));
    }
    return address;
  }

  private static HttpURLConnection ask(URI address, Proxy proxy, Duration timeout)
      throws IOException {
    HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection(proxy);
    connection.setConnectTimeout(Math.toIntExact(timeout.toMillis()));
    connection.setReadTimeout(Math.toIntExact(SILENCE.toMillis()));
    CompletableFuture<Integer> answer = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          try {
            answer.complete(connection.getResponseCode());
          } catch (IOException | RuntimeException e) {
            answer.completeExceptionally(e);
          }
        });
    try {
      answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      return connection;
    } catch (TimeoutException e) {
      throw new IOException("no answer in %d s".formatted(timeout.toSeconds()), e);
    } catch (ExecutionException e) {
      throw new IOException(reason(Objects.requireNonNullElse(e.getCause(), e)), e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private static String reason(Throwable e) {
    return switch (e) {
      case UnknownHostException _ -> "its name can't be looked up";
      case ConnectException _ -> String.valueOf(e.getMessage());
      default -> e.getClass().getSimpleName() + ": " + e.getMessage();
    };
  }

  /** The server's HTTP status. */
  int status() throws IOException {
    return connection.getResponseCode();
  }

  /** The file's text, up to a number of bytes. */
  String text(int longest) throws IOException {
    try (InputStream in = connection.getInputStream()) {
      return new String(in.readNBytes(longest), java.nio.charset.StandardCharsets.UTF_8);
    }
  }

  /**
   * Downloads the file.
   *
   * @return its SHA-256 checksum in hexadecimal digits
   * @throws IOException if it does not arrive whole
   */
  String copyTo(Path target, Progress progress) throws IOException {
    long all = connection.getContentLengthLong();
    MessageDigest digest = sha256();
    long bytes = 0;
    try (InputStream in = connection.getInputStream();
        OutputStream out = new DigestOutputStream(Files.newOutputStream(target), digest)) {
      byte[] buffer = new byte[65_536];
      for (int count = read(in, buffer, bytes); count >= 0; count = read(in, buffer, bytes)) {
        out.write(buffer, 0, count);
        bytes += count;
        progress.at(bytes, all);
      }
    } finally {
      progress.end();
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  private static int read(InputStream in, byte[] buffer, long before) throws IOException {
    try {
      return in.read(buffer);
    } catch (IOException e) {
      throw new IOException("cut off after %d bytes: %s".formatted(before, e.getMessage()), e);
    }
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    connection.disconnect();
    tunnel.ifPresent(Tunnel::close);
  }
}
