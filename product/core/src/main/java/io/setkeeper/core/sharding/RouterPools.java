package io.setkeeper.core.sharding;

import io.setkeeper.core.state.HostPort;
import java.util.List;
import java.util.Set;

/**
 * What a router reports about its connections to the replica sets ({@code connPoolStats}).
 *
 * @param sets its own view of the config servers and of each shard
 * @param inUse the members that it is waiting for, in a client's operation or in a reload of the
 *     shard list, which blocks all operations
 */
public record RouterPools(List<SetView> sets, Set<HostPort> inUse) {
  /**
   * A replica set as a router sees it.
   *
   * @param unavailable the members that serve neither as primary nor as secondary
   */
  public record SetView(boolean hasPrimary, List<HostPort> unavailable) {
    public SetView {
      unavailable = List.copyOf(unavailable);
    }
  }

  public RouterPools {
    sets = List.copyOf(sets);
    inUse = Set.copyOf(inUse);
  }

  /** The unavailable members that it is waiting for, although their sets have a primary. */
  public List<HostPort> stuckOn() {
    return sets.stream()
        .filter(SetView::hasPrimary)
        .flatMap(set -> set.unavailable().stream())
        .filter(inUse::contains)
        .toList();
  }
}
