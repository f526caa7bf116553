package io.setkeeper.remote.http;

import io.fabric8.kubernetes.client.utils.IpAddressMatcher;
import io.setkeeper.remote.Environment;
import java.net.InetAddress;
import java.net.URI;
import java.util.Arrays;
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

  /**
   * A value of {@code NO_PROXY}: the servers that are reached without a proxy.
   *
   * @param list names, which include their subdomains; addresses; networks such as {@code
   *     10.0.0.0/8}; or {@code *}. A name or an address may have a port.
   */
  private record NoProxy(String list) {

    boolean matches(URI server) {
      String host = withoutBrackets(server.getHost()).toLowerCase(Locale.ROOT);
      return Arrays.stream(list.split(",", -1))
          .map(entry -> entry.strip().toLowerCase(Locale.ROOT))
          .filter(entry -> !entry.isEmpty())
          .anyMatch(entry -> matches(entry, host, port(server)));
    }

    private static boolean matches(String entry, String host, int port) {
      if (entry.equals("*")) {
        return true;
      }
      if (entry.contains("/")) {
        return address(host).filter(address -> isInNetwork(address, entry)).isPresent();
      }
      int colon = entry.lastIndexOf(':');
      boolean withPort =
          colon >= 0 && (entry.indexOf(':') == colon || entry.charAt(colon - 1) == ']');
      if (withPort && !entry.substring(colon + 1).equals(String.valueOf(port))) {
        return false;
      }
      String name = withoutBrackets(withPort ? entry.substring(0, colon) : entry);
      Optional<InetAddress> address = address(name);
      return address.isPresent() ? address(host).equals(address) : isInDomain(host, name);
    }

    /** Whether a host belongs to a domain. {@code .example.com} does not include its own name. */
    private static boolean isInDomain(String host, String entry) {
      String name = entry.startsWith("*.") ? entry.substring(1) : entry;
      return name.startsWith(".")
          ? host.endsWith(name)
          : host.equals(name) || host.endsWith("." + name);
    }

    /** fabric8's matcher would look up a name, and fail on a wrong length. */
    private static boolean isInNetwork(InetAddress address, String network) {
      String[] parts = network.split("/", 2);
      boolean isValid =
          address(parts[0]).isPresent()
              && parts[1].matches("[0-9]{1,3}")
              && Integer.parseInt(parts[1]) <= Byte.SIZE * address.getAddress().length;
      return isValid && new IpAddressMatcher(network).matches(address.getHostAddress());
    }

    /** The address that a text is. Names are not looked up. */
    private static Optional<InetAddress> address(String text) {
      try {
        return Optional.of(InetAddress.ofLiteral(text));
      } catch (IllegalArgumentException name) {
        return Optional.empty();
      }
    }

    private static int port(URI server) {
      return server.getPort() >= 0
          ? server.getPort()
          : server.getScheme().equals("https") ? 443 : 80;
    }

    private static String withoutBrackets(String host) {
      return host.startsWith("[") && host.endsWith("]")
          ? host.substring(1, host.length() - 1)
          : host;
    }
  }
}
