package io.setkeeper.core.state;

/**
 * The {@code host} of a member, as the replica-set config has it: {@code name:port}.
 *
 * @param host a DNS name or an address, never empty
 * @param port 1 to 65535
 */
public record HostPort(String host, int port) {
  /** MongoDB's default port, for a host without one. */
  public static final int DEFAULT_PORT = 27017;

  public HostPort {
    if (host.isEmpty() || port < 1 || port > 65_535) {
      throw new IllegalArgumentException("not a host and port: '" + host + ":" + port + "'");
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

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
