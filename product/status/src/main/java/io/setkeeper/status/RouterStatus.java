package io.setkeeper.status;

import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.remote.cluster.PodInfo;
import java.util.Optional;

/**
 * The pod of a router.
 *
 * @param version what its mongos reports; empty if it does not answer
 * @param failure how TLS or authentication has failed; empty if neither has
 * @param isQueried false if only its readiness is known
 */
public record RouterStatus(
    PodInfo pod, Optional<String> version, Optional<Mongod.Unknown> failure, boolean isQueried) {
  /** A router that was queried. */
  public RouterStatus(PodInfo pod, Optional<String> version, Optional<Mongod.Unknown> failure) {
    this(pod, version, failure, true);
  }

  static RouterStatus unqueried(PodInfo pod) {
    return new RouterStatus(pod, Optional.empty(), Optional.empty(), false);
  }

  /** The step at which the connection has failed, as a clause. */
  Optional<String> failedStep() {
    return failure.flatMap(AccessFailure::kindOf).map(AccessFailure.Kind::text);
  }

  /** Whether its pod is ready and its mongos answers. */
  public boolean serves() {
    return pod.isReady() && (version.isPresent() || !isQueried) && failure.isEmpty();
  }

  /** Why it does not serve. */
  Optional<String> issue() {
    String why =
        pod.isReady()
            ? failedStep().map("can't be queried: "::concat).orElse("does not answer")
            : "is not ready: " + pod.readiness() + " " + pod.status();
    return serves() ? Optional.empty() : Optional.of(pod.name() + " " + why);
  }
}
