package io.setkeeper.restore.common;

import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Limit;
import java.time.Instant;
import java.util.Optional;

/**
 * The point in time that is restored.
 *
 * @param limit where the replay of the oplog stops
 * @param asked when the user asked for the latest second, if only the repository knows it
 */
public record RestorePoint(Limit limit, Optional<Instant> asked) {
  /** The end of exactly this second. */
  public RestorePoint(Instant second) {
    this(second, Optional.empty());
  }

  public RestorePoint(Instant second, Optional<Instant> asked) {
    this(Limit.endOf(second.getEpochSecond()), asked);
  }

  /**
   * The point that a target names.
   *
   * @param latest the second for {@link RestoreTarget.Latest}
   */
  public static RestorePoint of(RestoreTarget target, Instant latest) {
    return new RestorePoint(
        target.bound().orElse(Limit.endOf(latest.getEpochSecond())), Optional.empty());
  }

  /** The second in which the point lies. */
  public Instant second() {
    return Instant.ofEpochSecond(limit.second());
  }

  /** Whether the restoring pod takes the repository's newest second instead. */
  public boolean orLater() {
    return asked.isPresent();
  }

  /** The environment variable that passes the point to the restoring pod. */
  public String variable() {
    return limit.isPlainSecond() ? BackupSettings.RESTORE_TO : BackupSettings.RESTORE_BEFORE;
  }

  /** The value of {@link #variable}. */
  public String value() {
    return limit.isPlainSecond() ? Long.toString(limit.second()) : limit.argument();
  }
}
