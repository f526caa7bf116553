package io.setkeeper.core.plan.spread;

import java.time.Duration;
import java.util.Optional;

/**
 * A short-lived pod that prepares a move, and does nothing.
 *
 * @param move the one that it was created for; empty if that can't be read
 */
public record Placeholder(Optional<Move> move, Role role, State state, Duration age) {
  /** Kubernetes ends a placeholder after this time, so an interrupted move strands no member. */
  public static final Duration LIFETIME = Duration.ofMinutes(15);

  /** What a placeholder is for. */
  public enum Role {
    /** It runs on an avoided node. Its anti-affinity repels the member's pod and the trial pods. */
    BLOCKER,
    /** It has the member's requests and scheduling rules, so it finds and holds the room for it. */
    TRIAL
  }

  /** What has become of it. */
  public enum State {
    /** It is starting, or an autoscaler is adding a node for it. */
    PENDING,
    /** A blocker runs, or a trial pod has a node. */
    PLACED,
    /** It has ended, or no node has room for it. */
    FAILED
  }
}
