package io.setkeeper.core.state;

import io.setkeeper.core.stall.DiskFailovers;
import io.setkeeper.core.stall.MemberCondition;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Optional;

/**
 * A pod of the StatefulSet.
 *
 * @param ordinal the number at the end of the pod's name
 * @param uid the UID of this pod; a replaced pod has another one
 * @param host the member's final host: its routable name if the set has such names, or else {@code
 *     clusterHost}. A replaced pod keeps it
 * @param address the pod's IP, once it has one
 * @param running whether the mongod container runs
 * @param grace the pod's termination grace period ({@code metadata.deletionGracePeriodSeconds});
 *     empty while the pod is not terminating
 * @param zone the {@code topology.kubernetes.io/zone} of its node, if the sidecar may read nodes
 * @param isPrimary whether Kubernetes reports the pod as Ready, and its sidecar last reported its
 *     mongod as primary
 * @param mongod the mongod container; empty if it does not run, or if it is not known which one it
 *     is
 * @param placement its node, and what its status shows of that node
 * @param clusterHost the DNS name under the governing Service, and the port that mongod listens on
 * @param condition what its sidecar reports against its running mongod
 * @param diskFailovers those that its sidecar knows
 * @param seed its init container that seeds an empty volume
 */
@RecordBuilder
public record Pod(
    String name,
    int ordinal,
    String uid,
    HostPort host,
    Optional<String> address,
    boolean running,
    Optional<Duration> grace,
    Optional<String> zone,
    boolean isPrimary,
    Optional<MongodContainer> mongod,
    Placement placement,
    HostPort clusterHost,
    Optional<MemberCondition> condition,
    DiskFailovers diskFailovers,
    Seed seed)
    implements PodBuilder.With {

  /**
   * The init container {@code seed}.
   *
   * @param message its termination message
   * @param requested whether it has asked this sidecar to be seeded, so its volume is empty
   */
  public record Seed(boolean running, String message, boolean requested) {
    public static final Seed NONE = new Seed(false, "");
    public static final Seed REQUESTED = new Seed(true, "", true);

    public Seed(boolean running, String message) {
      this(running, message, false);
    }
  }

  /** A pod without a routable name, whose role, mongod container and node are not known. */
  public Pod(
      String name,
      int ordinal,
      String uid,
      HostPort host,
      Optional<String> address,
      boolean running,
      Optional<Duration> grace,
      Optional<String> zone) {
    this(
        name,
        ordinal,
        uid,
        host,
        address,
        running,
        grace,
        zone,
        false,
        Optional.empty(),
        Placement.UNKNOWN,
        host,
        Optional.empty(),
        DiskFailovers.NONE,
        Seed.NONE);
  }

  /** This pod, terminating with this grace period. */
  public Pod ending(Duration time) {
    return withGrace(Optional.of(time));
  }

  /** The same pod, whose member has the routable name that a pattern gives it, if any. */
  public Pod namedBy(AddressPattern names) {
    return withHost(names.address(ordinal).orElse(clusterHost));
  }

  /** Whether its mongod runs, but makes no write durable. */
  public boolean isStalled() {
    return condition.filter(MemberCondition::isStall).isPresent();
  }

  /** Whether the pod has a deletionTimestamp. */
  public boolean terminating() {
    return grace.isPresent();
  }

  /** Whether a host names this pod's mongod by its IP address. */
  public boolean isAt(HostPort other) {
    return clusterHost.port() == other.port() && address.filter(other::hasAddress).isPresent();
  }
}
