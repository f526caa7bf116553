package io.setkeeper.web;

import io.setkeeper.remote.CommandException;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import tools.jackson.databind.JsonNode;

/** The web UI's HTTP server, on loopback. */
public final class WebServer implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int THREADS = 32;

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
    ServerConnector connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(http));
    connector.setHost(LOOPBACK);
    connector.setPort(port);
    server.addConnector(connector);
    Guard guard = Guard.create();
    server.setHandler(new RequestHandler(guard, routes));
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
}
