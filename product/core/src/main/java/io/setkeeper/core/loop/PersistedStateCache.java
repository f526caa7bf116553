package io.setkeeper.core.loop;

import io.setkeeper.core.state.PersistedState;
import java.util.Optional;

/**
 * The persisted state as a watch shows it, plus what this sidecar itself has read or written since.
 * So the sidecar never decides on a state that is older than its own last write. The next watch
 * event that changes the persisted state replaces the cached one.
 *
 * @param newer what the watch does not show yet
 */
public record PersistedStateCache(Optional<Newer> newer) {
  /** A cache without anything newer than the watch. */
  public static final PersistedStateCache EMPTY = new PersistedStateCache(Optional.empty());

  /**
   * A state that the sidecar knows before the watch does.
   *
   * @param watched what the watch showed at that moment
   */
  public record Newer(PersistedState watched, PersistedState record) {}

  /** The cache after the sidecar has read or written the persisted state itself. */
  public PersistedStateCache with(PersistedState watched, PersistedState record) {
    return new PersistedStateCache(Optional.of(new Newer(watched, record)));
  }

  /** The cache after the watch has shown this. */
  public PersistedStateCache after(PersistedState watched) {
    return newer.isEmpty() || newer.get().watched().equals(watched) ? this : EMPTY;
  }

  /** The newest record that is known, given what the watch shows. */
  public PersistedState newest(PersistedState watched) {
    return after(watched).newer().map(Newer::record).orElse(watched);
  }
}
