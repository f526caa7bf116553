package io.setkeeper.core.state;

/** The state of a member, with MongoDB's names (manual: reference/replica-states). */
public enum MemberState {
  STARTUP,
  PRIMARY,
  SECONDARY,
  RECOVERING,
  STARTUP2,
  UNKNOWN,
  ARBITER,
  DOWN,
  ROLLBACK,
  REMOVED;

  /**
   * Whether a member in this state has a consistent copy of the set's data up to some point, so
   * that it can be read or elected.
   */
  public boolean readable() {
    return this == PRIMARY || this == SECONDARY;
  }

  /** Whether a member in this state votes in elections, based on the data that it has. */
  public boolean votes() {
    return readable() || this == ARBITER || this == RECOVERING;
  }

  /**
   * Reads {@code stateStr} of replSetGetStatus. An unknown text, such as "(not reachable/healthy)",
   * becomes DOWN.
   */
  public static MemberState of(String stateStr) {
    for (MemberState state : values()) {
      if (state.name().equals(stateStr)) {
        return state;
      }
    }
    return DOWN;
  }
}
