package io.setkeeper.simulator.invariant;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A member is removed only if it was scaled down, or if a person ordered its removal. An unhealthy
 * member stays.
 */
public final class RemovedOnRequest {
  private static final String NAME = "removed-on-request";

  private RemovedOnRequest() {}

  /**
   * Checks the request for a reconfig.
   *
   * @param mayGo whether the member was scaled down, or its removal was ordered, at any moment
   *     between the start of the snapshot and now. A sidecar can't know of a change in the
   *     meantime.
   */
  public static Optional<Violation> asked(
      ReplicaSetConfig from, ReplicaSetConfig to, Predicate<Member> mayGo) {
    return from.members().stream()
        .filter(member -> to.member(member.id()).isEmpty() && !mayGo.test(member))
        .findFirst()
        .map(member ->
            new Violation(NAME, member.host() + " is removed, but nobody asked for that"));
  }
}
