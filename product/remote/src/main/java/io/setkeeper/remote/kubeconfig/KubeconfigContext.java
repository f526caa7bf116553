package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.http.EnvironmentProxies;
import io.setkeeper.remote.http.ProxyAddress;
import io.setkeeper.remote.kubeconfig.Kubeconfig.Found;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A context of a kubeconfig, with its cluster and its user.
 *
 * @param namespace the context's namespace, or else {@code default}
 * @param cluster the cluster's entry; it has a server
 * @param userName the user's name in the kubeconfig; may be empty
 * @param user the user's entry; empty for an anonymous user
 */
public record KubeconfigContext(
    String name, String namespace, Found<Cluster> cluster, String userName, Found<AuthInfo> user) {

  /** The API server's URL. */
  public URI server() {
    String server = cluster.entry().getServer();
    if (server.matches("(?i)https?://.+")) {
      return URI.create(server);
    }
    boolean tls =
        isInsecure()
            || Stream.of(
                    cluster.entry().getCertificateAuthority(),
                    cluster.entry().getCertificateAuthorityData(),
                    user.entry().getClientCertificate(),
                    user.entry().getClientCertificateData())
                .anyMatch(file -> file != null && !file.isEmpty());
    return URI.create((tls ? "https://" : "http://") + server);
  }

  /** Whether the API server's certificate is not checked. */
  boolean isInsecure() {
    return Boolean.TRUE.equals(cluster.entry().getInsecureSkipTlsVerify());
  }

  /** The name that the API server's certificate has, if it is not the one in the URL. */
  Optional<String> tlsServerName() {
    return text(cluster.entry().getTlsServerName())
        .filter(name -> !name.equals(server().getHost()));
  }

  /**
   * The proxy on the way to the API server: the cluster's own, or else the environment's.
   *
   * @throws Refusal if it is not a proxy's address
   */
  Optional<ProxyAddress> proxy(Environment environment) {
    try {
      Optional<ProxyAddress> own = text(cluster.entry().getProxyUrl()).map(ProxyAddress::parse);
      return own.or(() -> new EnvironmentProxies(environment).to(server()));
    } catch (IllegalArgumentException e) {
      throw new Refusal(
          "The proxy of context %s can't be used: %s".formatted(name, e.getMessage()),
          "Correct proxy-url in %s, or the variable HTTPS_PROXY".formatted(cluster.file()));
    }
  }

  /** The user's credentials. As with kubectl, a connection without TLS gets none. */
  AuthInfo credentials() {
    return server().getScheme().equalsIgnoreCase("https") ? user.entry() : new AuthInfo();
  }

  /** A path in the cluster's or the user's entry. Relative ones start from the entry's file. */
  static Optional<Path> path(Found<?> entry, String path) {
    return text(path).map(p -> entry.file().toAbsolutePath().resolveSibling(p).normalize());
  }

  static Optional<String> text(String text) {
    return Optional.ofNullable(text).filter(t -> !t.isEmpty());
  }
}
