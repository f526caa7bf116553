package io.setkeeper.e2e;

import io.setkeeper.fixture.Node;
import io.setkeeper.fixture.Target;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The two clusters of {@code e2e/cluster}, their link, and an S3 server that both reach without the
 * link. Closing stops only that server.
 */
final class TwoClusters implements AutoCloseable {
  private final Target usual;
  private final Path state;
  private final Path temporary;
  private final Node first;
  private final Node second;
  private final Bucket bucket;
  private List<Background> relays = List.of();

  /**
   * One of the clusters.
   *
   * @param target its kubeconfig also has the other cluster's context
   * @param address where both clusters reach its node ports
   */
  record Cluster(Target target, String context, String address) {}

  /**
   * @param state the directory for what a later run needs
   */
  TwoClusters(Target usual, Path state, Path temporary) throws IOException {
    this.usual = usual;
    this.state = state;
    this.temporary = temporary;
    first = usual.node().orElseThrow();
    second = new Node(temporary);
    Files.createDirectories(temporary.resolve("e2e"));
    Files.writeString(
        second.script(), "#!/bin/sh\nexec '%s' second \"$@\"\n".formatted(first.script()));
    Files.setPosixFilePermissions(second.script(), PosixFilePermissions.fromString("rwx------"));
    bucket = new Bucket(S3Server.startIn(state.resolve("s3")), first, temporary);
  }

  Bucket bucket() {
    return bucket;
  }

  Cluster first() throws IOException {
    return cluster(first, "setkeeper-e2e", "10.247.0.1");
  }

  Cluster second() throws IOException {
    return cluster(second, "setkeeper-e2e-second", "10.247.0.2");
  }

  private Cluster cluster(Node node, String context, String address) throws IOException {
    Path kubeconfig = state.resolve(context + ".kubeconfig");
    Files.writeString(
        kubeconfig,
        run("link", "kubeconfig")
            .replaceFirst("current-context: .*", "current-context: " + context));
    Files.setPosixFilePermissions(kubeconfig, PosixFilePermissions.fromString("rw-------"));
    return new Cluster(
        new Target(
            usual.checkout(),
            kubeconfig,
            Optional.of(node),
            usual.mongodImage(),
            usual.releaseImages(),
            usual.keeperImage(),
            usual.storageClass()),
        context,
        address);
  }

  /** Starts the second cluster if it is off, and loads the images. It does not restore the link. */
  void powerOnSecond() throws IOException {
    run("second", "up");
    if (relays.isEmpty()) {
      relays = bucket.offerTo(second, Files.createTempDirectory(temporary, ""));
    }
    OwnCluster.loadImages(second, usual.releaseImages());
  }

  void powerOffSecond() {
    run("second", "down", "--now");
    closeRelays();
  }

  void deleteSecond() {
    closeRelays();
    run("second", "down", "--purge");
  }

  void connect() {
    run("link", "up");
  }

  void cut() {
    run("link", "cut");
  }

  private String run(String... words) {
    return Run.ok(Stream.concat(Stream.of(first.script().toString()), Stream.of(words)).toList());
  }

  private void closeRelays() {
    relays.forEach(Background::close);
    relays = List.of();
  }

  @Override
  public void close() {
    try (bucket) {
      closeRelays();
    }
  }
}
