package io.setkeeper.proxy;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * A member's host and port, as written in the replica-set config. Host names are compared
 * case-insensitively, as drivers do. Hosts that differ only in their ordinal sort by that ordinal:
 * mongo-2 comes before mongo-10.
 *
 * @param host the host name or IP address, in lower case; an IPv6 address in brackets
 * @param port 1 to 65535
 */
public record MemberAddress(String host, int port) implements Comparable<MemberAddress> {
  private static final Comparator<MemberAddress> ORDER =
      Comparator.<MemberAddress>comparingInt(address -> address.host().length())
          .thenComparing(MemberAddress::host)
          .thenComparingInt(MemberAddress::port);

  /**
   * Converts the host to lower case.
   *
   * @throws IllegalArgumentException if the host is empty or the port is out of range
   */
  public MemberAddress {
    if (host.isEmpty()) {
      throw new IllegalArgumentException("A member's address needs a host");
    }
    Ports.check(port);
    host = host.toLowerCase(Locale.ROOT);
  }

  /** Parses {@code host:port}; returns empty for anything else. */
  public static Optional<MemberAddress> parse(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 1) {
      return Optional.empty();
    }
    try {
      int port = Integer.parseInt(text, colon + 1, text.length(), 10);
      return Ports.valid(port)
          ? Optional.of(new MemberAddress(text.substring(0, colon), port))
          : Optional.empty();
    } catch (NumberFormatException notAPort) {
      return Optional.empty();
    }
  }

  @Override
  public int compareTo(MemberAddress other) {
    return ORDER.compare(this, other);
  }

  /** {@code host:port}, the format that {@link #parse} reads. */
  @Override
  public String toString() {
    return host + ":" + port;
  }
}
