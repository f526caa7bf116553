package io.setkeeper.history;

import io.setkeeper.core.state.MemberState;
import java.util.Locale;

/** What a member is during a period of its {@link Lane}. The names are stored. */
public enum LaneState {
  PRIMARY,
  SECONDARY,
  ARBITER,
  /** It answers, but can't be read: initial sync, recovery or rollback. */
  SYNCING,
  /** It is in the config, and does not take part. */
  AWAY,
  /** It changed more often than the history has room for. */
  UNSTABLE,
  /** No sidecar ran, or the one that writes could not tell the state. */
  UNKNOWN,
  /** It is not in the config. */
  ABSENT;

  static LaneState of(MemberState state) {
    return switch (state) {
      case PRIMARY -> PRIMARY;
      case SECONDARY -> SECONDARY;
      case ARBITER -> ARBITER;
      case STARTUP, STARTUP2, RECOVERING, ROLLBACK -> SYNCING;
      case UNKNOWN, DOWN, REMOVED -> AWAY;
    };
  }

  /** The name in text and JSON. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
