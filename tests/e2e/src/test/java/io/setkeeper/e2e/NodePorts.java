package io.setkeeper.e2e;

import io.setkeeper.fixture.Node;
import io.setkeeper.testkit.Background;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Relays from loopback to the same ports of the node, whose network this machine can't reach. */
final class NodePorts implements AutoCloseable {
  private static final String NODE = "10.244.0.1";

  private final List<Background> relays = new ArrayList<>();

  NodePorts(Node node, Path directory, int first, int count) {
    for (int port = first; port < first + count; port++) {
      Path socket = directory.resolve("port-" + port);
      start(
          List.of(
              "socat",
              "TCP-LISTEN:%d,bind=127.0.0.1,reuseaddr,fork,nodelay".formatted(port),
              "UNIX-CONNECT:" + socket));
      start(
          node.inside(
              List.of(
                  "socat",
                  "UNIX-LISTEN:%s,fork".formatted(socket),
                  "TCP:%s:%d,nodelay".formatted(NODE, port))));
    }
  }

  private void start(List<String> command) {
    relays.add(Background.start(new ProcessBuilder(command)));
  }

  @Override
  public void close() {
    relays.forEach(Background::close);
  }
}
