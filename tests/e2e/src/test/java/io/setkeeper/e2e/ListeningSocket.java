package io.setkeeper.e2e;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A TCP socket that listens in a pod, from the kernel's tables. */
record ListeningSocket(int port, boolean isLoopback, String inode) {
  private static final int PIECE = 32;
  private static final String LISTEN = "0A";
  private static final List<String> LOOPBACK =
      List.of("0100007F", "0000000000000000FFFF00000100007F", "00000000000000000000000001000000");

  /** The sockets in the network namespace of a process. None if the process has exited. */
  static List<ListeningSocket> beside(ContainerProcess process) {
    return Stream.of("net/tcp", "net/tcp6")
        .flatMap(table -> in(Path.of("/proc", "" + process.pid(), table)).stream())
        .toList();
  }

  /**
   * Reads a table in small pieces, and only up to its first connection. The kernel lists the
   * listening sockets first. For the rest, it searches the whole machine's table of connections.
   */
  private static List<ListeningSocket> in(Path table) {
    try (FileChannel file = FileChannel.open(table);
        BufferedReader reader =
            new BufferedReader(Channels.newReader(file, US_ASCII.newDecoder(), PIECE), PIECE)) {
      return reader
          .lines()
          .skip(1)
          .map(line -> line.strip().split("\\s+"))
          .takeWhile(fields -> fields[3].equals(LISTEN))
          .map(ListeningSocket::of)
          .toList();
    } catch (IOException | UncheckedIOException hasExited) {
      return List.of();
    }
  }

  private static ListeningSocket of(String[] fields) {
    String[] address = fields[1].split(":", -1);
    return new ListeningSocket(
        Integer.parseInt(address[1], 16), LOOPBACK.contains(address[0]), fields[9]);
  }

  boolean belongsTo(ContainerProcess process) {
    try (Stream<Path> files = Files.list(Path.of("/proc", "" + process.pid(), "fd"))) {
      return files.anyMatch(this::isAt);
    } catch (IOException | UncheckedIOException hasExited) {
      return false;
    }
  }

  private boolean isAt(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString().equals("socket:[%s]".formatted(inode));
    } catch (IOException isClosed) {
      return false;
    }
  }
}
