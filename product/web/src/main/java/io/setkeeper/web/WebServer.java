package io.setkeeper.web;

import io.setkeeper.remote.CommandException;
import io.setkeeper.system.ConnectionLimit;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.SizeLimitHandler;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import tools.jackson.databind.JsonNode;

/** The web UI's HTTP server, on loopback. */
public final class WebServer implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int THREADS = 32;
  static final int MOST_CLIENTS = 256;
  private static final Duration FIRST_REQUEST = Duration.ofSeconds(10);
  private static final Duration IDLE = Duration.ofSeconds(30);

  /** For the headers, and for the body, which no request needs. */
  private static final int LONGEST = 8 * 1024;

  private final Server server;
  private final URI address;

  private WebServer(Server server, URI address) {
    this.server = server;
    this.address = address;
  }

  /**
   * Starts a server with a new token.
   *
   * @param port 0 for any free one
   * @param routes the answer to each request such as {@code GET api/sets}
   * @throws CommandException if the port can't be used
   */
  public static WebServer start(int port, Map<String, Function<Query, JsonNode>> routes) {
    // Jetty's own queue would start JMX.
    Server server = new Server(new QueuedThreadPool(THREADS, 2, new LinkedBlockingQueue<>()));
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    http.setRequestHeaderSize(LONGEST);
    ServerConnector connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(http));
    connector.setHost(LOOPBACK);
    connector.setPort(port);
    connector.setAcceptQueueSize(MOST_CLIENTS);
    connector.setIdleTimeout(IDLE.toMillis());
    Clients clients = new Clients();
    connector.addEventListener(clients);
    server.addConnector(connector);
    Guard guard = Guard.create();
    SizeLimitHandler bodies = new SizeLimitHandler(LONGEST, -1);
    bodies.setHandler(new RequestHandler(guard, routes, clients::establish));
    server.setHandler(bodies);
    try {
      connector.open();
      server.start();
    } catch (IOException e) {
      throw new CommandException(
          "The web UI can't listen on %s:%d: %s"
              .formatted(LOOPBACK, port, Objects.requireNonNullElse(e.getCause(), e).getMessage()),
          "Specify another port, or omit --port for a free one");
    } catch (Exception e) {
      throw new IllegalStateException("the web server failed to start", e);
    }
    return new WebServer(
        server,
        URI.create(
            "http://%s:%d/%s/".formatted(LOOPBACK, connector.getLocalPort(), guard.token())));
  }

  /** The web UI's address, with the token. */
  public URI address() {
    return address;
  }

  /** Waits until the server is closed. */
  public void join() throws InterruptedException {
    server.join();
  }

  @Override
  public void close() {
    try {
      server.stop();
    } catch (Exception e) {
      throw new IllegalStateException("the web server failed to stop", e);
    }
  }

  /**
   * The open connections. Only one that has shown the token may stay. With Jetty's own limit, any
   * process on this machine could lock the user out.
   */
  private static final class Clients implements Connection.Listener {
    private final ConnectionLimit limit = new ConnectionLimit(MOST_CLIENTS, FIRST_REQUEST);
    private final Map<Connection, ConnectionLimit.Slot> slots = new ConcurrentHashMap<>();

    @Override
    public void onOpened(Connection connection) {
      limit.admit(connection.getEndPoint()).ifPresent(slot -> slots.put(connection, slot));
      if (!connection.getEndPoint().isOpen()) {
        onClosed(connection);
      }
    }

    void establish(Request request) {
      Optional.ofNullable(slots.get(request.getConnectionMetaData().getConnection()))
          .ifPresent(ConnectionLimit.Slot::establish);
    }

    @Override
    public void onClosed(Connection connection) {
      Optional.ofNullable(slots.remove(connection)).ifPresent(ConnectionLimit.Slot::close);
    }
  }
}
