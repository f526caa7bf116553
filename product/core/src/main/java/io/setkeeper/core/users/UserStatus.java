package io.setkeeper.core.users;

import java.util.List;
import java.util.Optional;

/**
 * The state of one user or role, or of a Secret or an annotation that should declare one.
 *
 * @param detail the facts, with the remedy for a problem
 * @param change what the sidecar does next; only a pending one has that
 * @param recommendedOptions the connection options for a fast failover, if a ready user lacks them
 */
public record UserStatus(
    Optional<Principal> principal,
    Optional<String> secret,
    State state,
    String detail,
    Optional<UserChange> change,
    Optional<String> recommendedOptions) {

  UserStatus(
      Optional<Principal> principal,
      Optional<String> secret,
      State state,
      String detail,
      Optional<UserChange> change) {
    this(principal, secret, state, detail, change, Optional.empty());
  }

  /** How far a declaration is applied. */
  public enum State {
    /** It is as declared, and a user's connection Secret is up to date. */
    READY,
    /** The sidecar is at work. */
    PENDING,
    /** It needs a person. */
    PROBLEM,
    /**
     * A sidecar has made it, and no Secret declares it any more. It stays until a request drops it.
     */
    UNDECLARED
  }

  /** The states of all, in the order in which their changes are made. */
  public static List<UserStatus> of(UsersView view) {
    return switch (view) {
      case UsersView.None _ -> List.of();
      case UsersView.Pending(String why) -> List.of(unnamed(State.PENDING, why));
      case UsersView.Unavailable(String why) -> List.of(unnamed(State.PROBLEM, why));
      case UsersView.Known known -> new UserRules(known).statuses();
    };
  }

  static UserStatus unnamed(State state, String detail) {
    return new UserStatus(Optional.empty(), Optional.empty(), state, detail, Optional.empty());
  }

  static UserStatus named(Principal principal, String secret, State state, String detail) {
    return new UserStatus(
        Optional.of(principal), Optional.of(secret), state, detail, Optional.empty());
  }

  UserStatus recommending(Optional<String> options) {
    return new UserStatus(principal, secret, state, detail, change, options);
  }

  /** This status if it may be out of date: a ready one is pending then. */
  public UserStatus unconfirmed(String why) {
    return state == State.READY
        ? new UserStatus(principal, secret, State.PENDING, why, Optional.empty())
        : this;
  }

  /** The name and the detail. */
  public String text() {
    return principal.map(it -> it.described() + ": ").orElse("") + detail;
  }
}
