package io.setkeeper.core.state;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The {@code host} of a member, as the replica-set config has it: {@code name:port}.
 *
 * @param host a DNS name or an address, never empty. An IPv6 address is put in brackets.
 * @param port 1 to 65535
 */
public record HostPort(String host, int port) {
  /** MongoDB's default port, for a host without one. */
  public static final int DEFAULT_PORT = 27017;

  private static final int IPV6_GROUPS = 8;

  public HostPort {
    if (host.isEmpty() || port < 1 || port > 65_535) {
      throw new IllegalArgumentException("not a host and port: '" + host + ":" + port + "'");
    }
    if (host.indexOf(':') >= 0 && host.charAt(0) != '[') {
      host = "[" + host + "]";
    }
  }

  /**
   * Reads {@code name:port}, {@code name} or {@code [v6 address]:port}.
   *
   * @throws IllegalArgumentException if the text has none of these forms
   */
  public static HostPort parse(String text) {
    int colon = text.lastIndexOf(':');
    boolean portGiven =
        colon > text.lastIndexOf(']') && colon == text.indexOf(':', text.lastIndexOf(']') + 1);
    if (!portGiven) {
      return new HostPort(text, DEFAULT_PORT);
    }
    try {
      return new HostPort(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("not a port in '" + text + "'", e);
    }
  }

  /** Whether the host means the machine that uses it. */
  public boolean isLoopback() {
    return host.matches("localhost|127(\\.\\d+){3}|\\[::1]");
  }

  /** Whether the host is this IP address. An IPv6 address has several spellings. */
  public boolean hasAddress(String address) {
    return host.charAt(0) == '[' ? groups(host).equals(groups(address)) : host.equals(address);
  }

  /** The eight groups of an IPv6 address, in lower case and without leading zeros. */
  private static List<String> groups(String address) {
    String text = address.replaceAll("[\\[\\]]", "").toLowerCase(Locale.ROOT);
    int omitted = Math.max(0, IPV6_GROUPS - text.replace("::", ":").split(":", -1).length);
    return Stream.of(text.replace("::", ":".repeat(omitted + 1)).split(":", -1))
        .map(group -> group.replaceFirst("^0+", ""))
        .toList();
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
