package io.setkeeper.glusterfs;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.setkeeper.glusterfs.csi.NodeDriver;
import io.setkeeper.glusterfs.provisioner.Provisioner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The program of the container image: the provisioner, or the CSI node driver. */
public final class Main {
  private static final Logger LOG = LoggerFactory.getLogger(Main.class);
  private static final Duration CLEAN_UP = Duration.ofSeconds(10);

  /** The exit code after a user's mistake. */
  private static final int MISTAKE = 2;

  private static final String USAGE =
      """
      Usage: provisioner | node
        provisioner  creates volumes for PersistentVolumeClaims
                     SETKEEPER_PROVISIONERS: the provisioner names of the StorageClasses that it
                     serves, with commas between them (default: kubernetes.io/glusterfs)
        node         mounts volumes on the node whose name is in NODE_NAME
                     KUBELET_FOLDER: the kubelet's directory (default: /var/lib/kubelet)
      """;

  private Main() {}

  /** Runs the part that the first argument names, until the process is ended. */
  public static void main(String[] arguments) throws IOException {
    Map<String, String> environment = System.getenv();
    try {
      switch (String.join(" ", arguments)) {
        case "provisioner" -> provision(environment);
        case "node" -> mount(environment);
        default -> refuse(USAGE);
      }
    } catch (InterruptedException _) {
      LOG.info("Terminated by a signal");
    }
  }

  /** Lets SIGTERM interrupt this thread, and waits until it has cleaned up. */
  private static void endAtSignal() {
    Thread work = Thread.currentThread();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              work.interrupt();
              try {
                var _ = work.join(CLEAN_UP);
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              }
            }));
  }

  private static void provision(Map<String, String> environment) throws InterruptedException {
    Set<String> names =
        Stream.of(
                environment
                    .getOrDefault("SETKEEPER_PROVISIONERS", "kubernetes.io/glusterfs")
                    .split(",", -1))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .collect(Collectors.toUnmodifiableSet());
    if (names.isEmpty()) {
      refuse("SETKEEPER_PROVISIONERS is empty: specify a provisioner, or remove the variable");
    }
    endAtSignal();
    try (KubernetesClient client = new KubernetesClientBuilder().build();
        Provisioner provisioner = new Provisioner(client, names)) {
      provisioner.run();
    }
  }

  private static void mount(Map<String, String> environment)
      throws IOException, InterruptedException {
    String node = environment.getOrDefault("NODE_NAME", "");
    if (node.isEmpty()) {
      refuse("NODE_NAME is empty: set it to the pod's spec.nodeName");
    }
    Path kubelet = Path.of(environment.getOrDefault("KUBELET_FOLDER", "/var/lib/kubelet"));
    String version =
        Objects.requireNonNullElse(Main.class.getPackage().getImplementationVersion(), "unknown");
    endAtSignal();
    try (NodeDriver _ = NodeDriver.start(node, kubelet, version)) {
      new CountDownLatch(1).await();
    }
  }

  private static void refuse(String message) {
    System.err.println(message.strip());
    System.exit(MISTAKE);
  }
}
