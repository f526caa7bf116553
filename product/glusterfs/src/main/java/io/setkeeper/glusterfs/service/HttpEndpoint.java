package io.setkeeper.glusterfs.service;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.setkeeper.glusterfs.gluster.GlusterFailure;
import io.setkeeper.glusterfs.token.TokenCheck;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way from an HTTP request to the {@link Api} and back. It checks the token and the size, and
 * logs the reason of every refusal: Kubernetes' events do not show it.
 */
record HttpEndpoint(Api api, Optional<TokenCheck> tokens, Clock clock) implements HttpHandler {
  private static final Logger LOG = LoggerFactory.getLogger(HttpEndpoint.class);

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
      return api.answer(method, path, new String(body, StandardCharsets.UTF_8));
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
