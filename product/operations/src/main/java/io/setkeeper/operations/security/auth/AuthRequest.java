package io.setkeeper.operations.security.auth;

import io.setkeeper.core.plan.AuthMode;
import java.util.Optional;

/**
 * What the user wants of {@link AuthOperation}.
 *
 * @param secret the Secret with the key and the sidecars' user; empty for the usual one
 * @param shutOut whether clients that would lose their access do not count
 * @param acceptsDoubles whether a step-down may apply a retried write twice
 */
public record AuthRequest(
    Change change, Optional<String> secret, boolean shutOut, boolean acceptsDoubles) {
  /** The change of the authentication mode. */
  public enum Change {
    /** Members and sidecars log in. A set that requires authentication continues to do so. */
    ON,
    REQUIRE,
    /** Clients may connect without authentication again. */
    OFF_FOR_CLIENTS,
    OFF
  }

  /** The mode to which it leads a set. */
  AuthMode target(AuthMode now) {
    return switch (change) {
      case ON -> now == AuthMode.REQUIRED ? now : AuthMode.TRANSITION;
      case REQUIRE -> AuthMode.REQUIRED;
      case OFF_FOR_CLIENTS -> now == AuthMode.OFF ? now : AuthMode.TRANSITION;
      case OFF -> AuthMode.OFF;
    };
  }
}
