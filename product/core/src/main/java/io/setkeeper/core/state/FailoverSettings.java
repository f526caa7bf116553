package io.setkeeper.core.state;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a config that decide how long a set waits for a member that has gone silent.
 *
 * @param electionTimeout {@code settings.electionTimeoutMillis}. A secondary runs for election
 *     after so long without the primary, and a primary steps down after so long without a majority.
 * @param heartbeatInterval {@code settings.heartbeatIntervalMillis}
 * @param heartbeatTimeout {@code settings.heartbeatTimeoutSecs}: how long a heartbeat waits for its
 *     answer
 * @param catchUpTimeout {@code settings.catchUpTimeoutMillis}: how long a new primary may fetch the
 *     newer writes of other members; empty if there is no limit
 */
public record FailoverSettings(
    Duration electionTimeout,
    Duration heartbeatInterval,
    Duration heartbeatTimeout,
    Optional<Duration> catchUpTimeout) {

  /** MongoDB's defaults. */
  public static final FailoverSettings MONGODB =
      new FailoverSettings(
          Duration.ofSeconds(10), Duration.ofSeconds(2), Duration.ofSeconds(10), Optional.empty());

  /** The election timeout of a set on several nodes. */
  public static final Duration QUICK = Duration.ofSeconds(4);

  /** The shortest election timeout with which a primary may still stand still for 2 s. */
  public static final Duration SHORTEST = Duration.ofSeconds(3);

  private static final Duration LONGEST_QUORUM_CHECK = Duration.ofSeconds(20);

  /**
   * These settings with another election timeout, and with the heartbeats that go with it. The
   * limit of the catch-up stays.
   *
   * <pre>
   *   election timeout     3 s     4 s     5 s     7 s     9 s      10 s
   *   heartbeat interval   150 ms  200 ms  250 ms  350 ms  450 ms   2 s
   *   heartbeat timeout    1 s     1 s     2 s     3 s     4 s      10 s
   * </pre>
   *
   * @param timeout whole seconds, from {@link #SHORTEST} to MongoDB's default
   */
  public FailoverSettings waiting(Duration timeout) {
    return timeout.equals(MONGODB.electionTimeout)
        ? new FailoverSettings(
            timeout, MONGODB.heartbeatInterval, MONGODB.heartbeatTimeout, catchUpTimeout)
        : new FailoverSettings(
            timeout,
            timeout.dividedBy(20),
            Duration.ofSeconds((timeout.toSeconds() - 1) / 2),
            catchUpTimeout);
  }

  /**
   * The time limit for a reconfig to a config with these settings, from 13 to 23 s. Unless it is
   * forced, a reconfig waits for majorities, and without a limit forever (manual: replSetReconfig).
   * When the time is up, the new config may or may not be installed.
   *
   * <p>It is longer than the heartbeat timeout, because the quorum check before the installation
   * waits that long for a member that does not answer (measured). A shorter heartbeat timeout than
   * MongoDB's does not shorten it, because the majorities take no less time. It has an upper bound,
   * because the control loop waits for the reconfig, and may count as stuck after 30 s.
   */
  public Duration reconfigTimeout() {
    long quorumCheck =
        Math.clamp(
            heartbeatTimeout.toSeconds(),
            MONGODB.heartbeatTimeout.toSeconds(),
            LONGEST_QUORUM_CHECK.toSeconds());
    return Duration.ofSeconds(quorumCheck + 3);
  }

  /**
   * Whether a person has changed the election timeout or the heartbeats. MongoDB and {@link
   * #waiting} give each election timeout other heartbeats, so a change of one value shows.
   */
  public boolean isCustom() {
    return electionTimeout.toMillisPart() != 0
        || electionTimeout.compareTo(SHORTEST) < 0
        || electionTimeout.compareTo(MONGODB.electionTimeout) > 0
        || !equals(waiting(electionTimeout));
  }
}
