package io.setkeeper.core.state;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Where a pod runs, and what its own status shows of its node. It takes no right to read nodes.
 *
 * @param node empty until the pod is scheduled
 * @param unreportedSince when Kubernetes marked the pod as not ready on behalf of its node
 * @param deadline when the grace period of the pod's deletion ends; empty unless the pod is being
 *     deleted and has not ended
 * @param strandedSince since when no node takes the pod, because none can reach its volume
 */
public record Placement(
    Optional<String> node,
    Optional<Instant> unreportedSince,
    Optional<Instant> deadline,
    Optional<Instant> strandedSince) {
  /** A pod of which nothing is known. */
  public static final Placement UNKNOWN =
      new Placement(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  /** How long after its deadline a busy kubelet may take to report that a pod has ended. */
  private static final Duration SLACK = Duration.ofMinutes(2);

  /** A pod on a node that works. */
  public static Placement on(String node) {
    return new Placement(Optional.of(node), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * Since when the pod shows that its node has failed. A pod that was not ready before the failure
   * shows nothing, until Kubernetes evicts it and no kubelet ends it.
   */
  public Optional<Instant> failedSince(Instant now) {
    return unreportedSince
        .or(() -> deadline.filter(end -> now.isAfter(end.plus(SLACK))))
        .or(() -> strandedSince);
  }
}
