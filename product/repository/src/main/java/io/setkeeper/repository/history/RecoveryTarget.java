package io.setkeeper.repository.history;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The longest time that a restore should take: the recovery time objective. Pure. */
public sealed interface RecoveryTarget {
  /** One hour, or twice the time without any oplog, so that a large set can meet it too. */
  record Automatic() implements RecoveryTarget {}

  /** A time that the user chose. */
  record Fixed(Duration time) implements RecoveryTarget {}

  /** No target. */
  record Disabled() implements RecoveryTarget {}

  /** The target of a set whose base backup alone takes this long to restore. */
  default Optional<Duration> given(Duration withoutOplog) {
    return switch (this) {
      case Automatic _ ->
          Optional.of(Collections.max(List.of(Duration.ofHours(1), withoutOplog.multipliedBy(2))));
      case Fixed fixed -> Optional.of(fixed.time());
      case Disabled _ -> Optional.empty();
    };
  }
}
