package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.http.ProxyAddress;
import io.setkeeper.remote.http.Tunnel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Optional;

/**
 * A client of a context's API server.
 *
 * @param tunnel the way to the server, if it is not a direct one
 */
public record ApiConnection(KubernetesClient client, Optional<Tunnel> tunnel)
    implements AutoCloseable {

  /**
   * Opens a client. It sends no request yet, but a credential plugin runs.
   *
   * @throws Refusal if the user's credentials are not available
   */
  public static ApiConnection open(KubeconfigContext context, Environment environment) {
    Authorization login = Authorization.of(context, environment);
    Optional<Tunnel> tunnel = tunnel(context, environment);
    HttpClient http =
        login.certificate().isPresent()
            ? new RenewedHttpClient(login, own -> http(config(context, own), tunnel, login))
            : http(config(context, Optional.empty()), tunnel, login);
    return new ApiConnection(
        new KubernetesClientImpl(
            http, config(context, Optional.empty()), null, new KubernetesSerialization()),
        tunnel);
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

  private static HttpClient http(Config config, Optional<Tunnel> tunnel, Authorization login) {
    HttpClient.Builder http = HttpClients.builder(config);
    tunnel.ifPresentOrElse(
        way -> http.proxyAddress(way.address()), () -> http.proxyType(HttpClient.ProxyType.DIRECT));
    if (config.getAuthProvider() == null) {
      http.addOrReplaceInterceptor(
          TokenRefreshInterceptor.NAME, new AuthorizationInterceptor(login));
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
}
