package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The single node of {@code e2e/cluster}, with the operations that tests may perform on it. */
final class Node {
  private final Path script;

  Node(Path checkout) {
    this.script = checkout.resolve("e2e/cluster");
  }

  /** {@code e2e/cluster} for the cluster of this node. */
  Path script() {
    return script;
  }

  Path kubeconfig() {
    return Path.of(Run.ok(List.of(script.toString(), "kubeconfig")).strip());
  }

  /** Stops a service of the node. It is not restarted. */
  void stop(String service) {
    Run.ok(List.of(script.toString(), "node", "stop", service));
  }

  void start(String service) {
    Run.ok(List.of(script.toString(), "node", "start", service));
  }

  void restart(String service) {
    Run.ok(List.of(script.toString(), "node", "restart", service));
  }

  /** Kills the processes of a container with SIGKILL. */
  void killContainer(Pod pod, String container) {
    String id =
        Containers.statuses(pod)
            .filter(status -> status.getName().equals(container))
            .map(status -> status.getContainerID().replaceFirst("^containerd://", ""))
            .findFirst()
            .orElseThrow();
    Run.ok(
        List.of(
            script.toString(),
            "node",
            "exec",
            "ctr",
            "-n",
            "k8s.io",
            "task",
            "kill",
            "-s",
            "9",
            id));
  }

  /**
   * Offers a loopback port of this machine at an address of the node, through a Unix socket.
   *
   * @return the processes, which the caller closes
   */
  List<Background> relay(int port, String address, Path socket) {
    return Stream.of(
            List.of("socat", "UNIX-LISTEN:%s,fork".formatted(socket), "TCP:127.0.0.1:" + port),
            inside(
                List.of(
                    "socat",
                    "TCP-LISTEN:%d,bind=%s,reuseaddr,fork".formatted(port, address),
                    "UNIX-CONNECT:" + socket)))
        .map(command -> Background.start(new ProcessBuilder(command)))
        .toList();
  }

  /** Returns a command of {@code e2e/cluster storage}. */
  List<String> storage(String... arguments) {
    List<String> all = new ArrayList<>(List.of(script.toString(), "storage"));
    all.addAll(List.of(arguments));
    return all;
  }

  /** Returns the path of the audit log, which has a line of JSON for each request. */
  Path audit() {
    return Path.of(Run.ok(List.of(script.toString(), "node", "audit")).strip());
  }

  /**
   * Returns a command that runs another one in the cluster's network, where the cluster's names
   * resolve.
   */
  List<String> inside(List<String> command) {
    List<String> all = new ArrayList<>(List.of(script.toString(), "enter"));
    all.addAll(command);
    return all;
  }
}
