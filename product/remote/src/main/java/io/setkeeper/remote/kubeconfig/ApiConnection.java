package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.http.ProxyAddress;
import io.setkeeper.remote.http.Tunnel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A client of a context's API server.
 *
 * @param tunnel the way to the server, if it is not a direct one
 */
public record ApiConnection(KubernetesClient client, Optional<Tunnel> tunnel, ApiOutage outage)
    implements AutoCloseable {

  /**
   * Opens a client. It sends no request yet, but a credential plugin runs.
   *
   * @throws CommandException if the user's credentials are not available
   */
  public static ApiConnection open(KubeconfigContext context, Environment environment) {
    Authorization authorization = Authorization.of(context, environment);
    Optional<Tunnel> tunnel = tunnel(context, environment);
    HttpClient http =
        authorization.certificate().isPresent()
            ? new RenewedHttpClient(
                authorization, own -> http(config(context, own), tunnel, authorization))
            : http(config(context, Optional.empty()), tunnel, authorization);
    ApiOutage outage = new ApiOutage(InstantSource.system());
    return new ApiConnection(
        new KubernetesClientImpl(
            new RetryingHttpClient(http, outage),
            config(context, Optional.empty()),
            null,
            new KubernetesSerialization()),
        tunnel,
        outage);
  }

  private static Config config(
      KubeconfigContext context, Optional<PluginCredential.Certificate> certificate) {
    Config config = ClientConfig.of(context, certificate);
    // The name in the URL is the one that the server's certificate must have. The tunnel leads to
    // the server anyway.
    context
        .tlsServerName()
        .ifPresent(name -> config.setMasterUrl(withHost(context.server(), name)));
    return config;
  }

  private static HttpClient http(
      Config config, Optional<Tunnel> tunnel, Authorization authorization) {
    HttpClient.Builder http = HttpClients.builder(config);
    tunnel.ifPresentOrElse(
        way -> http.proxyAddress(way.address()), () -> http.proxyType(HttpClient.ProxyType.DIRECT));
    if (config.getAuthProvider() == null) {
      http.addOrReplaceInterceptor(
          TokenRefreshInterceptor.NAME, new AuthorizationInterceptor(authorization));
    }
    return http.build();
  }

  private static Optional<Tunnel> tunnel(KubeconfigContext context, Environment environment) {
    Optional<ProxyAddress> proxy = context.proxy(environment);
    if (proxy.isEmpty() && context.tlsServerName().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(Tunnel.open(Tunnel.destination(context.server()), proxy));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String withHost(URI url, String host) {
    String port = url.getPort() < 0 ? "" : ":" + url.getPort();
    return url.getScheme() + "://" + host + port + url.getRawPath();
  }

  @Override
  public void close() {
    client.close();
    tunnel.ifPresent(Tunnel::close);
  }

  /**
   * The part of the HTTP client that adds the user's credentials to each request. If the API server
   * does not accept them, it asks for new ones once and tries again.
   */
  private record AuthorizationInterceptor(Authorization authorization) implements Interceptor {
    private static final String HEADER = "Authorization";

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
      authorization.header().ifPresent(value -> builder.setHeader(HEADER, value));
    }

    @Override
    public CompletableFuture<Boolean> afterFailure(
        BasicBuilder builder, HttpResponse<?> response, RequestTags tags) {
      if (response.code() != HttpURLConnection.HTTP_UNAUTHORIZED) {
        return CompletableFuture.completedFuture(false);
      }
      Optional<String> rejected = Optional.ofNullable(response.request().header(HEADER));
      authorization.renew(rejected);
      Optional<String> renewed = authorization.header();
      renewed.ifPresent(value -> builder.setHeader(HEADER, value));
      return CompletableFuture.completedFuture(renewed.isPresent() && !renewed.equals(rejected));
    }
  }

  /**
   * An HTTP client whose certificate is renewed by a credential plugin. Java's client keeps its
   * certificate for ever, so a new certificate needs a new client. Connections of the old one stay
   * open.
   */
  private static final class RenewedHttpClient implements HttpClient {
    private final Authorization authorization;
    private final Function<Optional<PluginCredential.Certificate>, HttpClient> maker;
    private Optional<PluginCredential.Certificate> certificate;
    private HttpClient client;

    /**
     * Creates the first client.
     *
     * @param maker creates a client with a certificate
     */
    RenewedHttpClient(
        Authorization authorization,
        Function<Optional<PluginCredential.Certificate>, HttpClient> maker) {
      this.authorization = authorization;
      this.maker = maker;
      this.certificate = authorization.certificate();
      this.client = maker.apply(certificate);
    }

    private synchronized HttpClient current() {
      Optional<PluginCredential.Certificate> now = authorization.certificate();
      if (!now.equals(certificate)) {
        client = maker.apply(now);
        certificate = now;
      }
      return client;
    }

    @Override
    public DerivedClientBuilder newBuilder() {
      return current().newBuilder();
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, Class<T> type) {
      return current().sendAsync(request, type);
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytes(
        HttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
      return current().consumeBytes(request, consumer);
    }

    @Override
    public WebSocket.Builder newWebSocketBuilder() {
      return current().newWebSocketBuilder();
    }

    @Override
    public synchronized HttpRequest.Builder newHttpRequestBuilder() {
      return client.newHttpRequestBuilder();
    }

    @Override
    public synchronized boolean isClosed() {
      return client.isClosed();
    }

    @Override
    public synchronized void close() {
      client.close();
    }
  }
}
