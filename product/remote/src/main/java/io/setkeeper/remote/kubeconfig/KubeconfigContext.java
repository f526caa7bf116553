package io.setkeeper.remote.kubeconfig;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.http.EnvironmentProxies;
import io.setkeeper.remote.http.ProxyAddress;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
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
    String name, String namespace, Section cluster, String userName, Section user) {

  private static final String IN_CLUSTER = "(in-cluster)";

  /** The context of a pod, given the directory with its ServiceAccount's files. */
  public static KubeconfigContext ofPod(Path serviceAccount, HostPort server) throws IOException {
    Path token = serviceAccount.resolve("token");
    return new KubeconfigContext(
        IN_CLUSTER,
        Files.readString(serviceAccount.resolve("namespace")).strip(),
        new Section(
            Json.object().put("server", "https://" + server).put("certificate-authority", "ca.crt"),
            token),
        "",
        new Section(Json.object().put("tokenFile", "token"), token));
  }

  /** Whether it is the context of a pod, which no kubeconfig has. */
  public boolean isOfPod() {
    return name.equals(IN_CLUSTER);
  }

  /** The API server's URL. */
  public URI server() {
    String server = cluster.text("server").orElseThrow();
    if (server.matches("(?i)https?://.+")) {
      return URI.create(server);
    }
    boolean tls =
        isInsecure()
            || Stream.of(
                    cluster.text("certificate-authority"),
                    cluster.text("certificate-authority-data"),
                    user.text("client-certificate"),
                    user.text("client-certificate-data"))
                .anyMatch(Optional::isPresent);
    return URI.create((tls ? "https://" : "http://") + server);
  }

  /** Whether the API server's certificate is not checked. */
  boolean isInsecure() {
    return cluster.flag("insecure-skip-tls-verify");
  }

  /** The name that the API server's certificate has, if it is not the one in the URL. */
  Optional<String> tlsServerName() {
    return cluster.text("tls-server-name").filter(name -> !name.equals(server().getHost()));
  }

  /**
   * The proxy on the way to the API server: the cluster's own, or else the environment's.
   *
   * @throws CommandException if it is not a proxy's address
   */
  Optional<ProxyAddress> proxy(Environment environment) {
    try {
      Optional<ProxyAddress> own = cluster.text("proxy-url").map(ProxyAddress::parse);
      return own.or(() -> new EnvironmentProxies(environment).to(server()));
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          "The proxy of context %s can't be used: %s".formatted(name, e.getMessage()),
          "Correct proxy-url in %s, or the variable HTTPS_PROXY".formatted(cluster.file()));
    }
  }

  /** The user's credentials. As with kubectl, a connection without TLS gets none. */
  Section credentials() {
    return server().getScheme().equalsIgnoreCase("https")
        ? user
        : new Section(Json.object(), user.file());
  }

  static Optional<String> text(String text) {
    return Optional.ofNullable(text).filter(t -> !t.isEmpty());
  }
}
