package io.setkeeper.core.plan;

import java.util.List;
import java.util.Optional;

/**
 * Whether the successor of a primary may fail to recognize a retried write ({@link
 * AuthMode#sharesSessionsWith}).
 */
public enum SessionLoss {
  NONE,
  /** A mode is not known, and no member is known to be in the transition. */
  UNKNOWN,
  /** The set is in the transition, and a successor has, or may have, the other kind of sessions. */
  POSSIBLE;

  /** Judges by the modes of the primary and of its possible successors; empty if not known. */
  public static SessionLoss of(Optional<AuthMode> own, List<Optional<AuthMode>> successors) {
    if (own.filter(
            mode ->
                mode == AuthMode.OFF
                    || successors.stream()
                        .allMatch(it -> it.filter(mode::sharesSessionsWith).isPresent()))
        .isPresent()) {
      return NONE;
    }
    Optional<AuthMode> transition = Optional.of(AuthMode.TRANSITION);
    return own.equals(transition) || successors.contains(transition) ? POSSIBLE : UNKNOWN;
  }
}
