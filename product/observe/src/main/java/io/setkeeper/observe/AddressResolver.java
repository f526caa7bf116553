package io.setkeeper.observe;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.mongodb.connection.Timeouts;
import java.util.Optional;

/** A way to reach the pods' mongods from outside the pods. */
@FunctionalInterface
public interface AddressResolver {
  /** Uses the pods' own IPs, where they can be reached from here. */
  AddressResolver POD_ADDRESS =
      pod -> pod.address().map(ip -> new HostPort(ip, pod.clusterHost().port()));

  /**
   * The address at which the pod's mongod can be reached from here; empty if this resolver has
   * none.
   */
  Optional<HostPort> to(Pod pod);

  /** The time-outs for a mongod that is reached in this way. */
  default Timeouts timeouts() {
    return Timeouts.NEAR;
  }

  /**
   * What to report when no answer came in this way.
   *
   * @param why what happened when the mongod was probed
   */
  default Mongod.Unknown failure(Pod pod, Mongod.Unknown why) {
    return why;
  }
}
