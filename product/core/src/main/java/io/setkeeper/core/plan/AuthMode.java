package io.setkeeper.core.plan;

/** Whether a mongod requires authentication. */
public enum AuthMode {
  /** It has no key file. It checks the password of a client that logs in, and allows everything. */
  OFF(0),
  /**
   * {@code --keyFile --transitionToAuth}: it logs in to the members, and still allows everything.
   */
  TRANSITION(1),
  /** {@code --keyFile}: a client can do only what the roles of its user allow. */
  REQUIRED(2);

  private final int strictness;

  AuthMode(int strictness) {
    this.strictness = strictness;
  }

  /** The number of steps from this mode to another one. */
  public int distance(AuthMode other) {
    return Math.abs(strictness - other.strictness);
  }

  /** Whether members of both modes accept each other. */
  public boolean mixesWith(AuthMode other) {
    return distance(other) <= 1;
  }

  /**
   * Whether a primary of this mode recognizes the retry of a write that one of the other mode has
   * applied. A session belongs to its user where authentication is required, and to nobody
   * elsewhere.
   */
  public boolean sharesSessionsWith(AuthMode other) {
    return (this == REQUIRED) == (other == REQUIRED);
  }
}
