package io.setkeeper.e2e;

import io.setkeeper.fixture.Node;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.S3Server;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A bucket of a real S3 server, outside the cluster. The cluster has a network of its own, so a
 * relay offers the server at the node's address, through a socket in a directory.
 */
final class Bucket implements AutoCloseable {
  private static final String NODE = "10.244.0.1";
  private static final String NAME = "shop";

  private final S3Server server;
  private final int port;
  private String password = UUID.randomUUID().toString();
  private final List<Background> relays;
  private boolean isClosed;

  Bucket(Node node, Path directory) {
    this(S3Server.start(), node, directory);
  }

  /** A bucket of this server, which is closed with it. */
  Bucket(S3Server server, Node node, Path directory) {
    this.server = server;
    port = URI.create(server.endpoint()).getPort();
    relays = offerTo(node, directory);
  }

  /** Offers the server to the pods of a cluster, until the caller closes the returned processes. */
  List<Background> offerTo(Node node, Path directory) {
    return node.relay(port, NODE, directory.resolve("s3"));
  }

  /** The repository's address for this machine. */
  String address() {
    return "s3:%s/%s".formatted(server.endpoint(), NAME);
  }

  /** Its address for pods. */
  String addressInCluster() {
    return "s3:http://%s:%d/%s".formatted(NODE, port, NAME);
  }

  /** restic's variables for pods that make backups. */
  Map<String, String> forWriting() {
    Map<String, String> variables = new HashMap<>(server.variables(NAME));
    variables.putAll(Map.of("RESTIC_REPOSITORY", addressInCluster(), "RESTIC_PASSWORD", password));
    return variables;
  }

  /**
   * Adds the keys of the storage to the Secrets of {@code create --backup}, and learns the password
   * from them.
   */
  void addKeysTo(Path secrets) throws IOException {
    password =
        Files.readString(secrets).replaceFirst("(?s).*RESTIC_PASSWORD: \"?([^\"\\s]+).*", "$1");
    String keys =
        forWriting().entrySet().stream()
            .filter(it -> it.getKey().startsWith("AWS_"))
            .map(it -> "  %s: '%s'\n".formatted(it.getKey(), it.getValue()))
            .collect(Collectors.joining());
    Files.writeString(
        secrets, Files.readString(secrets).replaceFirst("  RESTIC_REPOSITORY", keys + "$0"));
  }

  /** The password, and keys that may only read. */
  Map<String, String> forReading() {
    Map<String, String> variables = new HashMap<>(server.readOnlyVariables(NAME));
    variables.put("RESTIC_PASSWORD", password);
    return variables;
  }

  /** Begins or ends an outage, in which each request gets the status 503. */
  void setAvailable(boolean now) {
    server.setAvailable(now);
  }

  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    try (server) {
      relays.forEach(Background::close);
    }
  }
}
