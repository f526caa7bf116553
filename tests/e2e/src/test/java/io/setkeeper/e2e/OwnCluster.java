package io.setkeeper.e2e;

import io.setkeeper.fixture.Node;
import io.setkeeper.fixture.Target;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A second {@code e2e/cluster} with other address families, beside that of the other tests. Closing
 * it deletes it.
 *
 * @param script {@code e2e/cluster} for this cluster
 */
record OwnCluster(Path script, Target target) implements AutoCloseable {
  /**
   * Starts a cluster, and loads the images of this build.
   *
   * @param families as in {@code SETKEEPER_CLUSTER_FAMILIES}
   */
  static OwnCluster start(String families, Path directory) throws IOException {
    Target usual = Target.fromProperties();
    Path script = script(usual.checkout(), families, directory);
    Node node = new Node(directory);
    String mongod = usual.releaseImages().getLast();
    try {
      Run.ok(List.of(script.toString(), "up"));
      loadImages(node, List.of(mongod));
    } catch (RuntimeException | AssertionError e) {
      purge(script);
      throw e;
    }
    return new OwnCluster(
        script,
        new Target(
            usual.checkout(),
            node.kubeconfig(),
            Optional.of(node),
            mongod,
            usual.releaseImages(),
            usual.keeperImage(),
            "standard"));
  }

  /** Loads Setkeeper's images of this build, and these of MongoDB. */
  static void loadImages(Node node, List<String> mongods) {
    List<String> load = new ArrayList<>(List.of(node.script().toString(), "load"));
    Path built = Checkout.ROOT.resolve("deploy/image/target");
    load.add(built + "/setkeeper-keeper.tar");
    load.add(built + "/setkeeper-backup.tar");
    for (String image : mongods) {
      load.add(
          "%s/releases/%s/setkeeper-mongod.tar".formatted(built, image.replaceFirst(".*:", "")));
    }
    Run.ok(load);
  }

  /** The kubeconfig for a command in the cluster's network. It has the first family's address. */
  Path kubeconfigInside() {
    return target.kubeconfig().resolveSibling("var/lib/kubernetes/admin.conf");
  }

  private static Path script(Path checkout, String families, Path directory) throws IOException {
    Path script = Files.createDirectories(directory.resolve("e2e")).resolve("cluster");
    Files.writeString(
        script,
        """
        #!/bin/sh
        unset SETKEEPER_KUBERNETES_VERSION
        export SETKEEPER_CLUSTER='%s' SETKEEPER_CLUSTER_PORT=%d SETKEEPER_CLUSTER_FAMILIES=%s
        exec '%s' "$@"
        """
            .formatted(
                directory.resolve("state"), freePort(), families, checkout.resolve("e2e/cluster")));
    return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static void purge(Path script) {
    Run.ok(List.of(script.toString(), "down", "--purge"));
  }

  @Override
  public void close() {
    purge(script);
  }
}
