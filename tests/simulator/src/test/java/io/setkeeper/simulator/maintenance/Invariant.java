package io.setkeeper.simulator.maintenance;

import java.time.Instant;

/** What must hold for a set that only {@code maintain} looks after. */
enum Invariant {
  NO_EXPIRY,
  NO_FULL_VOLUME,
  NO_LOST_WRITE,
  WITHIN_MAXIMUM,
  NO_NEEDLESS_STORAGE,
  EXPANSION_INTERVAL,
  ONLY_FAULTY_VOLUMES_DELETED,
  NO_SECOND_REBUILD,
  PAUSED_UNCHANGED,
  MEMBERS_RETURN;

  void require(boolean holds, Instant now) {
    if (!holds) {
      throw new AssertionError(this + " is violated at " + now);
    }
  }
}
