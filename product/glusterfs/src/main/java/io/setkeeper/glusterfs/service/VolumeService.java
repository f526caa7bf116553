package io.setkeeper.glusterfs.service;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.setkeeper.glusterfs.gluster.Gluster;
import io.setkeeper.glusterfs.gluster.GlusterFailure;
import io.setkeeper.glusterfs.gluster.MountedVolume;
import io.setkeeper.glusterfs.token.TokenCheck;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The volume service. It runs on one machine of a Gluster pool, and creates volumes on all of them.
 */
public final class VolumeService implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeService.class);
  static final int MOST_CONNECTIONS = 1000;

  /** The requests that are answered at the same time. Most of them run {@code gluster}. */
  private static final int MOST_AT_ONCE = 16;

  private final ServiceSettings settings;
  private final HttpServer server;
  private final Operations operations;
  private final ExecutorService threads;

  private VolumeService(
      ServiceSettings settings, HttpServer server, Operations operations, ExecutorService threads) {
    this.settings = settings;
    this.server = server;
    this.operations = operations;
    this.threads = threads;
  }

  /**
   * Starts the service. It needs no running glusterd yet: until there is one, it answers with that
   * reason.
   *
   * @throws UnusableSettings if it can't run with these settings
   */
  public static VolumeService start(ServiceSettings settings) throws UnusableSettings {
    check(settings);
    if (settings.address().isLoopbackAddress()) {
      LOG.warn(
          "{} is reached only from this machine: Kubernetes needs an address in its network",
          settings.address().getHostAddress());
    }
    limitRequests();
    HttpServer server;
    try {
      server = HttpServer.create(settings.listen(), MOST_CONNECTIONS);
    } catch (IOException e) {
      throw new UnusableSettings(
          "The service can't listen on %s (%s)".formatted(settings.listen(), e.getMessage()),
          "Choose an address of this machine and a free port: --listen ADDRESS:PORT");
    }
    Clock clock = Clock.systemUTC();
    Gluster gluster = new Gluster(settings.gluster(), settings.socket());
    PoolReader reader = new PoolReader(gluster, settings.address(), settings.bricks());
    Removal removal = new Removal(gluster, reader, settings);
    VolumeCreation creation = new VolumeCreation(gluster, reader, removal, settings, clock);
    Operations operations = new Operations();
    operations.tidy(() -> tidy(settings, removal));
    Api api = new Api(gluster, reader, operations, creation, removal, settings.copies());
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    server.setExecutor(threads);
    Semaphore turns = new Semaphore(MOST_AT_ONCE, true);
    server.createContext(
        "/", new HttpEndpoint(api, settings.key().map(TokenCheck::new), clock, turns));
    server.start();
    return new VolumeService(settings, server, operations, threads);
  }

  private static void check(ServiceSettings settings) throws UnusableSettings {
    if (settings.key().isEmpty() && settings.listen().getAddress().isAnyLocalAddress()) {
      throw new UnusableSettings(
          "Without a key, everybody who reaches the service can delete volumes, so it does not"
              + " listen on every network",
          "Listen on this machine's address in the storage network, or give a key: --key-file FILE");
    }
    if (!Files.isDirectory(settings.bricks())) {
      throw new UnusableSettings(
          "The directory for the volumes, %s, does not exist".formatted(settings.bricks()),
          "Create it on every machine of the pool, on the disk for the volumes");
    }
  }

  /** Slow and large requests end. These are settings of the JVM, read with its first server. */
  private static void limitRequests() {
    System.setProperty("sun.net.httpserver.maxReqTime", "60");
    System.setProperty("sun.net.httpserver.maxRspTime", "600");
    System.setProperty("sun.net.httpserver.maxReqHeaderSize", "65536");
    System.setProperty("jdk.httpserver.maxConnections", Integer.toString(MOST_CONNECTIONS));
  }

  private static void tidy(ServiceSettings settings, Removal removal)
      throws GlusterFailure, IOException, InterruptedException {
    MountedVolume.unmountAll(Removal.mounts(settings));
    removal.sweep();
  }

  /** The {@code resturl} for the StorageClass. */
  public String url() {
    return settings.url(port());
  }

  /** The port that the service listens on. */
  public int port() {
    return server.getAddress().getPort();
  }

  /** Stops the service. A running operation is cut short, and the next start tidies up. */
  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
    operations.close();
    LOG.info("The volume service has stopped");
  }

  /**
   * The way from an HTTP request to the {@link Api} and back. It checks the token and the size, and
   * logs the reason of every refusal: Kubernetes' events do not show it.
   */
  private record HttpEndpoint(Api api, Optional<TokenCheck> tokens, Clock clock, Semaphore turns)
      implements HttpHandler {

    /** Kubernetes sends less than 1 KiB. */
    private static final int LARGEST_BODY = 1 << 16;

    private static final int CONTENT_TOO_LARGE = 413;

    @Override
    public void handle(HttpExchange exchange) throws IOException {
      try (exchange) {
        Reply reply = answer(exchange);
        if (reply.isError()) {
          LOG.warn(
              "{} from {} got {}: {}",
              printable(exchange.getRequestMethod() + " " + exchange.getRequestURI()),
              exchange.getRemoteAddress().getAddress().getHostAddress(),
              reply.status(),
              printable(reply.body().strip()));
        }
        send(exchange, reply);
      }
    }

    private Reply answer(HttpExchange exchange) throws IOException {
      String method = exchange.getRequestMethod();
      String path = Objects.requireNonNullElse(exchange.getRequestURI().getPath(), "/");
      Optional<String> token =
          Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"));
      Optional<String> fault =
          tokens.flatMap(check -> check.fault(token, method, path, clock.instant()));
      if (fault.isPresent()) {
        return Reply.text(HttpURLConnection.HTTP_UNAUTHORIZED, "Not allowed: " + fault.get());
      }
      byte[] body = exchange.getRequestBody().readNBytes(LARGEST_BODY + 1);
      if (body.length > LARGEST_BODY) {
        return Reply.text(
            CONTENT_TOO_LARGE, "A request has at most %d bytes".formatted(LARGEST_BODY));
      }
      try {
        turns.acquire();
        try {
          return api.answer(method, path, new String(body, StandardCharsets.UTF_8));
        } finally {
          turns.release();
        }
      } catch (RefusedRequest e) {
        return Reply.text(e.status(), e.reason());
      } catch (GlusterFailure e) {
        return Reply.text(HttpURLConnection.HTTP_UNAVAILABLE, e.reason());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Reply.text(HttpURLConnection.HTTP_UNAVAILABLE, "The service is shutting down");
      } catch (RuntimeException e) {
        LOG.error("Unexpected error in {}", printable(method + " " + path), e);
        return Reply.text(HttpURLConnection.HTTP_INTERNAL_ERROR, "Unexpected error: " + e);
      }
    }

    /** The body has a Content-Length: heketi's client reads no error without it. */
    private static void send(HttpExchange exchange, Reply reply) throws IOException {
      byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
      reply.headers().forEach(exchange.getResponseHeaders()::set);
      exchange
          .getResponseHeaders()
          .set("Content-Type", reply.isError() ? "text/plain; charset=utf-8" : "application/json");
      exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }

    /** A client's text must not begin a new line in the log. */
    private static String printable(String text) {
      return text.replaceAll("\\p{Cntrl}+", " ");
    }
  }
}
