package io.setkeeper.status.sharding;

import io.setkeeper.remote.cluster.PodInfo;
import java.util.Optional;

/**
 * The pod of a router.
 *
 * @param version what its mongos reports; empty if it does not answer
 */
public record RouterStatus(PodInfo pod, Optional<String> version) {
  /** Whether its pod is ready and its mongos answers. */
  public boolean serves() {
    return pod.isReady() && version.isPresent();
  }

  /** Why it does not serve. */
  Optional<String> issue() {
    String why =
        pod.isReady() ? "does not answer" : "is not ready: " + pod.readiness() + " " + pod.status();
    return serves() ? Optional.empty() : Optional.of(pod.name() + " " + why);
  }
}
