package io.setkeeper.remote.http;

import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.mongodb.tls.TlsSockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * The address of a proxy.
 *
 * @param credentials the user's name and password, separated by a colon; never printed
 */
public record ProxyAddress(Kind kind, HostPort host, Optional<String> credentials) {
  /** The protocol that a proxy speaks. */
  enum Kind {
    HTTP(80),
    HTTPS(443),
    SOCKS5(1080);

    private final int port;

    Kind(int port) {
      this.port = port;
    }
  }

  /**
   * Reads a URL such as {@code http://proxy.example.com:3128}. Without a scheme, it is an HTTP
   * proxy.
   *
   * @throws IllegalArgumentException if it is not a proxy's address; the message is for the user
   */
  public static ProxyAddress parse(String text) {
    try {
      URI uri = new URI(text.contains("://") ? text : "http://" + text);
      Kind kind =
          switch (uri.getScheme().toLowerCase(Locale.ROOT)) {
            case "http" -> Kind.HTTP;
            case "https" -> Kind.HTTPS;
            case "socks5", "socks5h" -> Kind.SOCKS5;
            default ->
                throw new IllegalArgumentException(
                    "the proxy's scheme must be http, https or socks5");
          };
      Optional<String> credentials = Optional.ofNullable(uri.getUserInfo());
      if (uri.getHost() == null) {
        throw new IllegalArgumentException("the proxy's address names no host");
      }
      if (kind == Kind.SOCKS5 && credentials.isPresent()) {
        throw new IllegalArgumentException("a SOCKS proxy with a password is not supported");
      }
      int port = uri.getPort() < 0 ? kind.port : uri.getPort();
      return new ProxyAddress(kind, new HostPort(uri.getHost(), port), credentials);
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("the proxy's address is not a URL", e);
    }
  }

  /** Opens a connection to a server through this proxy. The proxy looks up the server's name. */
  Socket connect(HostPort server, Duration timeout) throws IOException {
    int millis = Math.toIntExact(timeout.toMillis());
    InetSocketAddress proxy = new InetSocketAddress(host.host(), host.port());
    if (kind == Kind.SOCKS5) {
      Socket socket = new Socket(new Proxy(Proxy.Type.SOCKS, proxy));
      socket.connect(InetSocketAddress.createUnresolved(server.host(), server.port()), millis);
      return socket;
    }
    Socket plain = new Socket(Proxy.NO_PROXY);
    plain.connect(proxy, millis);
    return askForTunnel(kind == Kind.HTTPS ? withTls(plain) : plain, server);
  }

  private Socket withTls(Socket plain) throws IOException {
    return new TlsSockets(TlsSettings.DEFAULT).over(plain, host.host());
  }

  private Socket askForTunnel(Socket socket, HostPort server) throws IOException {
    String authorization =
        credentials
            .map(HttpClientUtils::basicCredentials)
            .map(value -> "Proxy-Authorization: " + value + "\r\n")
            .orElse("");
    String request =
        "CONNECT %1$s HTTP/1.1\r\nHost: %1$s\r\n%2$s\r\n".formatted(server, authorization);
    try {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      String status = HttpHead.read(socket.getInputStream()).firstLine();
      if (!status.matches("HTTP/\\S+ 2\\d\\d.*")) {
        throw new IOException("it answered " + status);
      }
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** The address as a URL, without the password. */
  @Override
  public String toString() {
    return kind.name().toLowerCase(Locale.ROOT) + "://" + host;
  }
}
