package io.setkeeper.standin.member;

import io.setkeeper.standin.raft.RaftNode;
import io.setkeeper.standin.replset.MemberConfig;
import io.setkeeper.standin.replset.ReplicaSetConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The timer that decides when a member runs for election on its own. A member that has the only
 * vote does so at once. Any other member first waits until it has not heard from a primary for the
 * config's {@code electionTimeoutMillis}, plus up to 15 %. Ratis would wait up to twice the
 * timeout.
 */
final class ElectionTimer {
  private static final double JITTER = 0.15;

  private volatile Instant notBefore = Instant.EPOCH;
  private Duration waitTime = Duration.ZERO;
  private Instant lastTried = Instant.EPOCH;

  /** Prevents an election before this time, after a step-down or replSetFreeze. */
  void restUntil(Instant until) {
    notBefore = until;
  }

  /** Starts an election if it is time. Returns whether it did. */
  boolean consider(RaftNode raft, ReplicaSetConfig config, MemberConfig self, Instant now) {
    if (raft.role() != RaftNode.Role.FOLLOWER || !self.electable() || now.isBefore(notBefore)) {
      return false;
    }
    var voters = raft.membership().voters();
    if (voters.stream().noneMatch(voter -> voter.id().equals(raft.self()))) {
      return false; // Ratis shuts down a member that runs for election without a vote
    }
    if (voters.size() == 1) {
      return raft.stand(true);
    }
    if (waitTime.isZero()) {
      waitTime = waitTime(config);
    }
    var silence = raft.sinceLeader().orElse(Duration.ZERO);
    var sinceTry = Duration.between(lastTried, now);
    if (silence.compareTo(waitTime) < 0 || sinceTry.compareTo(waitTime) < 0) {
      return false;
    }
    waitTime = waitTime(config);
    lastTried = now;
    return raft.stand(false);
  }

  private static Duration waitTime(ReplicaSetConfig config) {
    int timeout = config.settings().electionTimeoutMillis();
    long extra = ThreadLocalRandom.current().nextLong((long) (timeout * JITTER) + 1);
    return Duration.ofMillis(timeout + extra);
  }
}
