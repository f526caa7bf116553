package io.setkeeper.remote.http;

import io.setkeeper.remote.Environment;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/**
 * The proxies that the environment names: {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code
 * NO_PROXY}, in capital or small letters. They mean what they mean to kubectl.
 */
public record EnvironmentProxies(Environment environment) {

  /**
   * The proxy on the way to a server, if there is one. This machine's own addresses never have one.
   *
   * @throws IllegalArgumentException if the variable is not a proxy's address; the message names it
   */
  public Optional<ProxyAddress> to(URI server) {
    String variable = server.getScheme().toUpperCase(Locale.ROOT) + "_PROXY";
    Optional<String> proxy = value(variable);
    if (proxy.isEmpty() || server.getHost() == null || isDirect(server)) {
      return Optional.empty();
    }
    try {
      return proxy.map(ProxyAddress::parse);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(variable + ": " + e.getMessage(), e);
    }
  }

  private boolean isDirect(URI server) {
    return new NoProxy("localhost,127.0.0.0/8,::1").matches(server)
        || value("NO_PROXY").map(NoProxy::new).filter(no -> no.matches(server)).isPresent();
  }

  private Optional<String> value(String variable) {
    return environment
        .get(variable)
        .or(() -> environment.get(variable.toLowerCase(Locale.ROOT)))
        .map(String::strip);
  }
}
