package io.setkeeper.proxy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Set;

/** The TCP ports on 127.0.0.1 that proxies listen on. */
final class Ports {
  /** The address that every proxy listens on. Other machines can never reach it. */
  static final String ADDRESS = "127.0.0.1";

  private static final int LAST = 65535;
  private static final int BACKLOG = 1024;

  private Ports() {}

  static boolean valid(int port) {
    return port >= 1 && port <= LAST;
  }

  static int check(int port) {
    if (!valid(port)) {
      throw new IllegalArgumentException("The port must be between 1 and 65535, not " + port);
    }
    return port;
  }

  /**
   * Listens on the first free port, starting at {@code first}.
   *
   * @param taken ports to skip even if they are free
   * @throws BindException if no port up to 65535 is free
   */
  static ServerSocket listen(int first, Set<Integer> taken) throws IOException {
    for (int port = first; port <= LAST; port++) {
      if (!taken.contains(port)) {
        ServerSocket socket = new ServerSocket();
        try {
          socket.bind(new InetSocketAddress(InetAddress.ofLiteral(ADDRESS), port), BACKLOG);
          return socket;
        } catch (BindException inUse) {
          socket.close();
        } catch (IOException | RuntimeException e) {
          socket.close();
          throw e;
        }
      }
    }
    throw new BindException(
        "No port from "
            + first
            + " to "
            + LAST
            + " is free on "
            + ADDRESS
            + ": stop a process that listens there");
  }
}
