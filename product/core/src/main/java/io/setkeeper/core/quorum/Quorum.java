package io.setkeeper.core.quorum;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * The number of voters in a config, and how many of them are healthy.
 *
 * @param voters the members whose votes count
 * @param healthy the data-bearing voters that are known to be healthy. They are PRIMARY or
 *     SECONDARY, are not stalled, and have not been silent for longer than two heartbeats and a
 *     second. ({@code health: 1} alone can be 12 s out of date after a member died: recorded.) An
 *     arbiter acknowledges no write, so it does not count here.
 */
public record Quorum(int voters, int healthy) {
  private static final Duration SLACK = Duration.ofSeconds(1);

  private static final int MISSED_HEARTBEATS = 5;

  /** The quorum of a config, with the health that this member sees. */
  public static Quorum of(ReplicaSetConfig config, Mongod.InSet seenBy) {
    return of(config, seenBy, member -> true);
  }

  /** The quorum of a config, without healthy members that are about to end. */
  public static Quorum of(ReplicaSetConfig config, Mongod.InSet seenBy, Predicate<Member> stays) {
    int healthy = 0;
    for (Member voter : config.voters()) {
      if (!voter.arbiterOnly() && isHealthy(voter, seenBy) && stays.test(voter)) {
        healthy++;
      }
    }
    return new Quorum(config.voters().size(), healthy);
  }

  /** Whether a member is PRIMARY or SECONDARY, is not stalled, and has sent a recent heartbeat. */
  public static boolean isHealthy(Member member, Mongod.InSet seenBy) {
    return seenBy.peer(member.id()).filter(p -> isHealthy(p, seenBy)).isPresent();
  }

  /** Whether a member is PRIMARY or SECONDARY, is not stalled, and has sent a recent heartbeat. */
  public static boolean isHealthy(PeerView peer, Mongod.InSet seenBy) {
    return hasRecentHeartbeat(peer, seenBy) && peer.state().readable() && !peer.stalled();
  }

  /** Whether a member has sent a recent heartbeat, whatever its state. */
  public static boolean hasRecentHeartbeat(PeerView peer, Mongod.InSet seenBy) {
    Duration longest = seenBy.heartbeatInterval().multipliedBy(2).plus(SLACK);
    return peer.healthy() && peer.silence().compareTo(longest) <= 0;
  }

  /**
   * Whether a member is an arbiter that has sent a recent heartbeat. In a set with authentication,
   * nobody can ask it more: it has no users. It has no data either.
   */
  public static boolean isRunningArbiter(Member member, Mongod.InSet seenBy) {
    return member.arbiterOnly()
        && seenBy.peer(member.id()).filter(p -> hasRecentHeartbeat(p, seenBy)).isPresent();
  }

  /**
   * Whether a member reaches the mongod that sees it. Heartbeats that are more frequent than
   * MongoDB's default don't shorten the time after which it counts as unable to.
   */
  public static boolean sendsHeartbeats(PeerView peer, Mongod.InSet seenBy) {
    Duration interval =
        Collections.max(
            List.of(seenBy.heartbeatInterval(), Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL));
    return peer.unheard().compareTo(interval.multipliedBy(MISSED_HEARTBEATS)) <= 0;
  }

  /** The number of votes that elect a primary, and that acknowledge a majority write. */
  public int majority() {
    return ReplicaSetConfig.majorityOf(voters);
  }

  /** Whether the healthy voters alone are a majority. */
  public boolean isMet() {
    return spare() >= 0;
  }

  /**
   * The number of healthy voters that the majority can do without. It is negative if the healthy
   * voters are no majority.
   */
  public int spare() {
    return healthy - majority();
  }

  @Override
  public String toString() {
    return "%d of %d voters healthy, majority %d".formatted(healthy, voters, majority());
  }
}
