package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.fixture.Target;
import io.setkeeper.testkit.Run;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The three nodes of {@code e2e/cluster workers}, which a test may switch off and cut off. A class
 * that uses them has {@code @ClusterNeeds(WORKERS)} and {@code @ResourceLock(Nodes.LOCK)}.
 */
final class Nodes implements AutoCloseable {
  /** The name of the resource lock. All tests share the same three nodes. */
  static final String LOCK = "the workers of e2e/cluster";

  /** The key of the workers' label, and of their taint. */
  private static final String WORKER = "e2e.setkeeper/worker";

  private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";
  private static final List<String> NAMES = List.of("node-a", "node-b", "node-c");

  /** Which packets of a node and its pods are dropped. Nobody is told. */
  enum Cut {
    /** All. */
    ALL("all"),
    /** Those to and from the other workers. The API server, DNS and clients stay in reach. */
    NODES("nodes"),
    /** Those to and from the API server. */
    API_SERVER("api"),
    /** All that leave the node. */
    OUTGOING("outgoing"),
    /** All that would arrive at the node. */
    INCOMING("incoming");

    private final String word;

    Cut(String word) {
      this.word = word;
    }
  }

  private final Target target;

  private Nodes(Target target) {
    this.target = target;
  }

  /** Starts the nodes unless they run, and waits until all are ready and in service. */
  static Nodes up() {
    Nodes nodes = new Nodes(Target.fromProperties());
    nodes.restore();
    return nodes;
  }

  /** Ends the nodes, so that they take no processor time from later tests. */
  static void down() {
    new Nodes(Target.fromProperties()).workers("down");
  }

  /**
   * Makes the pods of a StatefulSet run on the workers, each on its own as long as one is free. A
   * fourth pod, or the successor of one whose node is dead, shares a worker.
   */
  static void place(StatefulSet set) {
    PodSpec pod = set.getSpec().getTemplate().getSpec();
    Map<String, String> selector = new HashMap<>(pod.getNodeSelector());
    selector.put(WORKER, "true");
    pod.setNodeSelector(selector);
    var tolerations = new ArrayList<>(pod.getTolerations());
    tolerations.add(new TolerationBuilder().withKey(WORKER).withOperator("Exists").build());
    pod.setTolerations(tolerations);
    pod.setAffinity(
        new AffinityBuilder()
            .withNewPodAntiAffinity()
            .addNewPreferredDuringSchedulingIgnoredDuringExecution()
            .withWeight(100)
            .withNewPodAffinityTerm()
            .withTopologyKey("kubernetes.io/hostname")
            .withNewLabelSelector()
            .withMatchLabels(set.getSpec().getTemplate().getMetadata().getLabels())
            .endLabelSelector()
            .endPodAffinityTerm()
            .endPreferredDuringSchedulingIgnoredDuringExecution()
            .endPodAntiAffinity()
            .build());
  }

  List<String> names() {
    return NAMES;
  }

  /** Returns the node of a pod that has one. */
  String nodeOf(Pod pod) {
    return Objects.requireNonNull(
        pod.getSpec().getNodeName(), () -> pod.getMetadata().getName() + " has no node");
  }

  /** Ends all processes of a node at once, as a power failure does. No packet leaves it. */
  void switchOff(String node) {
    workers("off", node);
  }

  /** Boots a node with the files that it had, and waits until it is ready. This heals its cuts. */
  void switchOn(String node) {
    workers("on", node);
  }

  /** Drops packets of a node, in addition to those of its earlier cuts. */
  void cut(String node, Cut cut) {
    workers("cut", node, cut.word);
  }

  /** Ends all cuts of a node. A node that is off stays off. */
  void heal(String node) {
    workers("heal", node);
  }

  /** Tells Kubernetes that a node is off, so that it deletes the node's pods. */
  void takeOutOfService(String node) {
    taint(node, OUT_OF_SERVICE + "=nodeshutdown:NoExecute");
  }

  /** Lets pods run on a node again that was taken out of service. */
  void putInService(String node) {
    try (KubernetesClient client = target.client()) {
      var found = client.nodes().withName(node).get();
      if (found.getSpec().getTaints().stream().anyMatch(it -> it.getKey().equals(OUT_OF_SERVICE))) {
        taint(node, OUT_OF_SERVICE + "-");
      }
    }
  }

  private void taint(String node, String taint) {
    target.kubectl().ok("taint", "--overwrite", "node", node, taint);
  }

  /** Runs {@code e2e/cluster workers check}, which must succeed, and returns its lines. */
  String check() {
    return Run.ok(command("check"));
  }

  /** Runs a script on a pod's node, in the directory of the pod's only persistent volume. */
  String inVolume(Pod pod, String script) {
    String volume =
        "/var/lib/kubelet/pods/%s/volumes/kubernetes.io~local-volume/*"
            .formatted(pod.getMetadata().getUid());
    return Run.ok(command("exec", nodeOf(pod), "sh", "-ec", "cd %s; %s".formatted(volume, script)));
  }

  private void workers(String... arguments) {
    Run.ok(command(arguments));
  }

  private List<String> command(String... arguments) {
    List<String> command =
        new ArrayList<>(List.of(target.checkout().resolve("e2e/cluster").toString(), "workers"));
    command.addAll(List.of(arguments));
    return command;
  }

  private void restore() {
    workers("up");
    NAMES.forEach(this::putInService);
  }

  /** Leaves all nodes on, connected and in service, for the next test. */
  @Override
  public void close() {
    restore();
  }
}
