package io.setkeeper.core.quorum;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The failure of a pod's node, and what a person can do about it. No rule acts on it: a node that
 * does not report may be off, or only cut off. If its pod started elsewhere while it runs, two
 * mongods would write to one volume. So only a person can say that it is off.
 *
 * @param node empty if the pod waits for the node of its volume, whose name is not known
 * @param since when Kubernetes noticed it
 */
public record NodeFailure(String pod, Optional<String> node, Instant since, State state) {
  /** What became of the pod. */
  public enum State {
    /** The pod is on the node, and no mongod there is heard. */
    SILENT,
    /** A mongod on the node still answers, so the machine runs. */
    RUNNING,
    /** The pod has no node, because its volume is out of reach. */
    STRANDED;

    /** The state of a pod, by its node and by whether a mongod there is heard. */
    public static State of(Optional<String> node, boolean isHeard) {
      if (node.isEmpty()) {
        return STRANDED;
      }
      return isHeard ? RUNNING : SILENT;
    }
  }

  /** Whether a pod's data can be used on another node. */
  public enum Volume {
    NETWORK,
    LOCAL,
    UNKNOWN
  }

  /** The failures that the pods of a snapshot show. */
  public static List<NodeFailure> of(Snapshot snapshot, Instant now) {
    return snapshot.pods().stream()
        .flatMap(pod ->
            pod.placement().failedSince(now).stream()
                .map(since ->
                    new NodeFailure(
                        pod.name(), pod.placement().node(), since, state(snapshot, pod))))
        .toList();
  }

  private static State state(Snapshot snapshot, Pod pod) {
    return State.of(pod.placement().node(), isHeard(snapshot, pod));
  }

  /** Whether a mongod on a pod's node answers the reader of the snapshot, or heartbeats. */
  public static boolean isHeard(Snapshot snapshot, Pod pod) {
    Optional<String> node = pod.placement().node();
    return node.isPresent()
        && snapshot.pods().stream()
            .anyMatch(it -> it.placement().node().equals(node) && answers(snapshot, it));
  }

  private static boolean answers(Snapshot snapshot, Pod pod) {
    return !(snapshot.mongod(pod.name()) instanceof Mongod.Unknown)
        || snapshot.mongods().values().stream()
            .anyMatch(other -> other instanceof Mongod.InSet in && hears(in, pod));
  }

  private static boolean hears(Mongod.InSet in, Pod pod) {
    return in.config()
        .member(pod.host())
        .map(Member::id)
        .flatMap(in::peer)
        .filter(peer -> Quorum.hasRecentHeartbeat(peer, in))
        .isPresent();
  }

  /** What is wrong, in a sentence that follows the pod's name. */
  public String cause() {
    return switch (state) {
      case SILENT ->
          "its node %s has not been ready since %s, and Kubernetes does not replace %s by itself"
              .formatted(name(), since, pod);
      case RUNNING ->
          "its node %s has not been ready since %s, but a mongod there still answers"
              .formatted(name(), since);
      case STRANDED ->
          ("the volume of %s is on %s has not been available since %s, so the pod can't be"
                  + " scheduled")
              .formatted(
                  pod,
                  node.map("the node %s, which"::formatted).orElse("a node or in a zone that"),
                  since);
    };
  }

  /**
   * What a person can do, a sentence in each line.
   *
   * @param kubectlOptions what kubectl needs to find the cluster, with a leading blank
   * @param options what {@code setkeeper} needs to find the namespace, with a leading blank
   */
  public List<String> remedy(
      Volume volume, String namespace, String kubectlOptions, String options) {
    String replace =
        "give the member a new volume on another node: setkeeper replace pod/" + pod + options;
    if (state == State.RUNNING) {
      return List.of(
          "The machine is still running, so do not mark it as out of service. Repair its"
              + " kubelet, or its link to the API server");
    }
    if (state == State.STRANDED) {
      return List.of("If it does not come back, " + replace);
    }
    String taint = "kubectl taint node %s node.kubernetes.io/out-of-service".formatted(name());
    List<String> move =
        List.of(
            (volume == Volume.NETWORK
                    ? "Its volume can follow it. Make"
                    : "If its volume can follow it (GlusterFS, a network disk), make")
                + " sure that the machine is really off, or two mongods may write to one volume",
            "Then start the pod on another node with its data: %s=off:NoExecute%s"
                .formatted(taint, kubectlOptions),
            "Before Kubernetes 1.28, instead: kubectl delete -n %s pod/%s --force --grace-period=0%s"
                .formatted(namespace, pod, kubectlOptions),
            "When the node is back, remove the taint: %s-%s".formatted(taint, kubectlOptions));
    return switch (volume) {
      case NETWORK -> move;
      case LOCAL -> List.of("Its volume is on that node. If it does not come back, " + replace);
      case UNKNOWN ->
          Stream.concat(
                  Stream.of("If its volume is local and the node does not come back, " + replace),
                  move.stream())
              .toList();
    };
  }

  private String name() {
    return node.orElse("NODE");
  }
}
