package io.setkeeper.restore.common;

import io.setkeeper.repository.history.Limit;
import java.time.Instant;
import java.util.Optional;

/** The point to which a user wants to restore. */
public sealed interface RestoreTarget {
  /**
   * A second.
   *
   * @param at the last second whose writes count
   */
  record Second(Instant at) implements RestoreTarget {}

  /**
   * The state directly before an oplog entry, or any time of a named replica set. The earlier
   * writes of the same second count.
   */
  record Before(Limit limit) implements RestoreTarget {}

  /** The newest second that the repository has. */
  record Latest() implements RestoreTarget {}

  /** Where the replay of the oplog stops; empty for {@link Latest}. */
  default Optional<Limit> bound() {
    return switch (this) {
      case Second(Instant at) -> Optional.of(Limit.endOf(at.getEpochSecond()));
      case Before(Limit limit) -> Optional.of(limit);
      case Latest() -> Optional.empty();
    };
  }

  /** The second that the backups must cover; empty for {@link Latest}. */
  default Optional<Instant> second() {
    return bound().map(it -> Instant.ofEpochSecond(it.second()));
  }

  /**
   * The value of {@code --to} that means this target on any day and machine. It needs no quotes.
   */
  default String argument() {
    return bound().map(Limit::argument).orElse("latest");
  }
}
