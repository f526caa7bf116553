package io.setkeeper.simulator.invariant;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A mongod gets permission to end only if the voters without it, and without all others that got
 * permission and are not back yet, are still a majority. A member without a vote does not affect
 * the majority. Members that crash or can't be reached don't count here, because nobody decided
 * that.
 *
 * <p>What counts is the config that the member's sidecar knew. If the primary changes the votes in
 * the same milliseconds, neither of the two can know of the other.
 */
public final class TerminationsLeaveMajority {
  private final Function<Member, String> pod;
  private final Set<String> unavailable = new HashSet<>();

  /**
   * @param pod maps a member to its pod
   */
  public TerminationsLeaveMajority(Function<Member, String> pod) {
    this.pod = pod;
  }

  /**
   * Checks the permission for a pod's mongod to end. The pod is replaced, and its member comes back
   * to this config.
   */
  public Optional<Violation> mayEnd(String name, ReplicaSetConfig config) {
    if (config.voters().stream().noneMatch(m -> pod.apply(m).equals(name))) {
      return Optional.empty();
    }
    unavailable.add(name);
    long leaving = config.voters().stream().filter(m -> unavailable.contains(pod.apply(m))).count();
    int voters = config.voters().size();
    return voters - leaving >= config.majority()
        ? Optional.empty()
        : Optional.of(
            new Violation(
                "departures-leave-a-majority",
                "%s may end, and with it %d of %d voters are away"
                    .formatted(name, leaving, voters)));
  }

  /** Records that the pod's member is back. */
  public void isBack(String name) {
    unavailable.remove(name);
  }

  /** Forgets all permissions, because their record is lost. */
  public void forgotten() {
    unavailable.clear();
  }
}
