package io.setkeeper.simulator.invariant;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * No reconfig is forced without a request. The request names this survivor, the version of its
 * config, and every member that the forced config leaves out. A forced config has another version,
 * so a request can't serve twice.
 */
public final class ForcedOnRequest {
  private static final String NAME = "forced-by-order";

  private ForcedOnRequest() {}

  /**
   * Checks the request for a forced reconfig.
   *
   * @param who the pod whose mongod gets the request
   * @param orders the requests that the StatefulSet had at any moment between the start of the
   *     snapshot and now
   */
  public static Optional<Violation> asked(
      String who, ReplicaSetConfig from, ReplicaSetConfig to, Collection<RecoveryRequest> orders) {
    boolean ordered =
        orders.stream()
            .filter(o -> o.survivor().equals(who) && o.version().equals(from.version()))
            .anyMatch(o -> leavesOut(from, to).allMatch(m -> isGivenUp(o, m.host())));
    return ordered
        ? Optional.empty()
        : Optional.of(
            new Violation(
                NAME,
                "%s is forced from config %s without an order".formatted(who, from.version())));
  }

  private static Stream<Member> leavesOut(ReplicaSetConfig from, ReplicaSetConfig to) {
    return from.members().stream().filter(m -> to.member(m.id()).isEmpty());
  }

  /**
   * Whether a forced config only keeps members out of elections: all members stay, and at most one
   * of them can be elected.
   */
  public static boolean isFence(ReplicaSetConfig from, ReplicaSetConfig to) {
    return leavesOut(from, to).findAny().isEmpty()
        && to.members().stream().filter(m -> m.priority() > 0).count() <= 1;
  }

  /**
   * A request names a member by {@code host:port}, or by its pod, which is the first label of the
   * host name.
   */
  private static boolean isGivenUp(RecoveryRequest order, HostPort host) {
    return order.givenUp().contains(host.toString())
        || order.givenUp().contains(host.host().split("\\.", 2)[0]);
  }
}
