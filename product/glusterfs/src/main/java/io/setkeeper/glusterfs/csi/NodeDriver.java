package io.setkeeper.glusterfs.csi;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The CSI node driver: its socket, and the socket by which the kubelet finds it. */
public final class NodeDriver implements AutoCloseable {
  /** The name of the driver, in CSIDriver and PersistentVolumes. */
  public static final String NAME = "glusterfs.setkeeper.io";

  /** A kubelet waits two minutes for an answer. */
  private static final Duration MOUNT = Duration.ofSeconds(100);

  private static final Duration PROBE = Duration.ofSeconds(5);

  private final SocketServer driver;
  private final SocketServer registration;

  private NodeDriver(SocketServer driver, SocketServer registration) {
    this.driver = driver;
    this.registration = registration;
  }

  /**
   * Starts the driver in a pod with {@code hostPID}.
   *
   * @param node the name of the node in Kubernetes
   * @param kubelet the kubelet's folder, which the pod has under the same path
   */
  public static NodeDriver start(String node, Path kubelet, String version) throws IOException {
    CommandRunner host = new HostCommands(new Processes(MOUNT), 1);
    return start(node, kubelet, version, new Node(host, Path.of("/proc/1"), new MountProbe(PROBE)));
  }

  /** Starts the driver for these mounts. */
  static NodeDriver start(String name, Path kubelet, String version, Node node) throws IOException {
    Path socket = kubelet.resolve("plugins").resolve(NAME).resolve("csi.sock");
    SocketServer driver =
        SocketServer.start(
            socket, List.of(new IdentityService(version), new NodeService(name, node)));
    try {
      // Last, because the kubelet calls the driver as soon as it finds this socket.
      return new NodeDriver(
          driver,
          SocketServer.start(
              kubelet.resolve("plugins_registry").resolve(NAME + "-reg.sock"),
              List.of(new RegistrationService(socket))));
    } catch (IOException e) {
      driver.close();
      throw e;
    }
  }

  /** Ends the driver. The mounts stay. */
  @Override
  public void close() throws IOException {
    registration.close();
    driver.close();
  }
}
