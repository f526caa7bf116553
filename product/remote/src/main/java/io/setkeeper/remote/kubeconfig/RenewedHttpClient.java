package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * An HTTP client whose certificate is renewed by a credential plugin. Java's client keeps its
 * certificate for ever, so a new certificate needs a new client. Connections of the old one go on.
 */
final class RenewedHttpClient implements HttpClient {
  private final Authorization login;
  private final Function<Optional<PluginCredential.Certificate>, HttpClient> maker;
  private Optional<PluginCredential.Certificate> certificate;
  private HttpClient client;

  /**
   * Creates the first client.
   *
   * @param maker creates a client with a certificate
   */
  RenewedHttpClient(
      Authorization login, Function<Optional<PluginCredential.Certificate>, HttpClient> maker) {
    this.login = login;
    this.maker = maker;
    this.certificate = login.certificate();
    this.client = maker.apply(certificate);
  }

  private synchronized HttpClient current() {
    Optional<PluginCredential.Certificate> now = login.certificate();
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
