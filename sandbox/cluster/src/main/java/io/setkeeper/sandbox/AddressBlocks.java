package io.setkeeper.sandbox;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The blocks of loopback addresses, 127.X.Y.0/24. Each sandbox uses its own, so that several
 * sandboxes don't disturb each other.
 */
final class AddressBlocks {
  /** The number of blocks to try when others are in use. */
  private static final int TRIES = 16;

  /**
   * The number of values for X and for Y, which run from 1 to 254. All programs share 127.0, so no
   * sandbox uses it.
   */
  private static final int NUMBERS = 254;

  private AddressBlocks() {}

  /**
   * The blocks to try, in order: first the one used last time, then those derived from the
   * directory's name.
   */
  static List<String> candidates(Path state, Optional<String> last) {
    Set<String> blocks = new LinkedHashSet<>();
    last.ifPresent(blocks::add);
    int hash = state.toString().hashCode() & 0x7fffffff;
    for (int i = 0; i < TRIES; i++) {
      int number = (hash + i) % (NUMBERS * NUMBERS);
      blocks.add("127.%d.%d".formatted(1 + number / NUMBERS, 1 + number % NUMBERS));
    }
    return new ArrayList<>(blocks);
  }

  static InetAddress address(String block, int last) {
    try {
      return InetAddress.getByName(block + "." + last);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(block, e);
    }
  }

  /**
   * Checks that the machine has the block's addresses. Linux has all of 127.0.0.0/8.
   *
   * @throws SandboxException the machine lacks them; the message has the commands that add them
   */
  static void check(String block) {
    for (int last : new int[] {1, 10}) {
      try (ServerSocket socket = new ServerSocket(0, 1, address(block, last))) {
        socket.getLocalPort();
      } catch (IOException e) {
        throw new SandboxException(missing(block), e);
      }
    }
  }

  /** Whether the port is free at the block's first address. */
  static boolean free(String block, int port) {
    try (ServerSocket socket = new ServerSocket()) {
      // Servers set this option too. Without it, a port would count as in use while its last
      // connections are in TIME_WAIT.
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(address(block, 1), port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * The message for a machine that has 127.0.0.1 only, such as macOS. Its commands add the
   * addresses of the API server and of seven pods.
   */
  static String missing(String block) {
    String aliases =
        Stream.concat(IntStream.of(1).boxed(), IntStream.rangeClosed(10, 16).boxed())
            .map(last -> "  sudo ifconfig lo0 alias %s.%d up".formatted(block, last))
            .collect(Collectors.joining("\n"));
    return "this machine lacks the addresses %s.x, which the sandbox needs for its API server and pods (macOS has only 127.0.0.1); add them until the next restart with:\n%s"
        .formatted(block, aliases);
  }
}
