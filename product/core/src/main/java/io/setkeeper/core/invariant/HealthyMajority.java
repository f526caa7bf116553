package io.setkeeper.core.invariant;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.Optional;

/**
 * After a reconfig, the data-bearing voters that are known to be healthy are a majority of the new
 * config. Without that, the config could never be committed, and the set would lose its primary.
 *
 * <p>The health is what the primary itself reports in the snapshot that the reconfig is based on. A
 * forced reconfig is not checked: it was ordered because the majority is gone.
 */
public final class HealthyMajority {
  private static final String NAME = "healthy-majority";

  private HealthyMajority() {}

  /** Checks the request for a reconfig without force, with the health that this member sees. */
  public static Optional<Violation> asked(ReplicaSetConfig to, Mongod.InSet seenBy) {
    int voters = 0;
    int healthy = 0;
    for (Member member : to.members()) {
      if (member.voting()) {
        voters++;
        healthy += !member.arbiterOnly() && isHealthy(member, seenBy) ? 1 : 0;
      }
    }
    int majority = ReplicaSetConfig.majorityOf(voters);
    return healthy >= majority
        ? Optional.empty()
        : Optional.of(
            new Violation(
                NAME,
                "after config %s %d of %d voters are known to be healthy, and %d are needed"
                    .formatted(seenBy.config().version(), healthy, voters, majority)));
  }

  private static boolean isHealthy(Member member, Mongod.InSet seenBy) {
    return seenBy
        .peer(member.id())
        .filter(p -> p.healthy())
        .map(p -> p.state().readable() || p.state() == MemberState.RECOVERING)
        .orElse(false);
  }
}
