package io.setkeeper.standin.member;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A "name:port", as used in configs. */
public record HostPort(String host, int port) {
  /** The offset from a member's MongoDB port to its Raft port. */
  public static final int RAFT_OFFSET = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(HostPort.class);
  private static final int DEFAULT_PORT = 27017;

  static HostPort parse(String text) {
    int colon = text.lastIndexOf(':');
    return colon < 0
        ? new HostPort(text, DEFAULT_PORT)
        : new HostPort(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }

  /** The address of the Raft listener of the member with this "name:port". */
  static String raftAddress(String text) {
    var address = parse(text);
    return address.host() + ":" + (address.port() + RAFT_OFFSET);
  }

  /**
   * Whether this address reaches a process that listens on these addresses and this port.
   *
   * @param addresses the addresses that the process is bound to; the wildcard address stands for
   *     all addresses of this machine
   */
  boolean leadsTo(List<InetAddress> addresses, int boundPort) {
    if (port != boundPort) {
      return false;
    }
    try {
      for (var address : InetAddress.getAllByName(host)) {
        if (addresses.contains(address)
            || (addresses.stream().anyMatch(InetAddress::isAnyLocalAddress) && isHere(address))) {
          return true;
        }
      }
      return false;
    } catch (UnknownHostException e) {
      LOG.warn("{} does not resolve: {}", this, e.getMessage());
      return false;
    }
  }

  private static boolean isHere(InetAddress address) {
    try {
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException _) {
      return false;
    }
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
