package io.setkeeper.backup.agent;

import io.setkeeper.repository.BackupFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The pauses after base backups that failed. Each base backup locks the member, and one that always
 * fails must not lock it again and again. An attempt counts as failed from its lock until its
 * success, in a file, because the failure may be the end of this process. Used by one thread.
 */
final class Retries {
  private static final Duration WITHOUT_LOCK = Duration.ofSeconds(30);
  private static final Duration FIRST = Duration.ofMinutes(10);
  private static final Duration LATER = Duration.ofHours(1);

  /**
   * A rollout ends a lock with each pod. More interruptions may be caused by the base backup
   * itself.
   */
  private static final int FREE_INTERRUPTIONS = 4;

  private final Duration every;
  private final Path file;
  private boolean isLocked;
  private int failures;
  private int interruptions;

  /**
   * The pauses after the failures that a file has counted.
   *
   * @param every the period of the base backups: no pause after a lock is longer
   */
  Retries(Duration every, Path file) {
    this.file = file;
    this.failures = read(file);
    this.every = every;
  }

  /** Takes note that the current attempt locks the member, or reads all its files. */
  void locks() {
    count(isLocked ? failures : failures + 1);
    isLocked = true;
  }

  /**
   * Takes note that the current attempt has given up its lock, because the set needed the member.
   * The first few times, that does not count as a failure.
   */
  void interrupted() {
    if (isLocked && ++interruptions <= FREE_INTERRUPTIONS) {
      count(failures - 1);
      isLocked = false;
    }
  }

  /** Takes note that the current attempt has succeeded. */
  void succeeded() {
    interruptions = 0;
    isLocked = false;
    count(0);
  }

  /** The pause after the current attempt, which has failed. */
  Duration afterFailure() {
    if (!isLocked) {
      return WITHOUT_LOCK;
    }
    isLocked = false;
    return pause();
  }

  /** Whether the last attempt that locked the member has not succeeded. */
  boolean isUnfinished() {
    return failures > 0;
  }

  /** The pause after such an attempt. */
  Duration pause() {
    Duration pause = failures == 1 ? FIRST : LATER;
    return pause.compareTo(every) < 0 ? pause : every;
  }

  private void count(int now) {
    try {
      Files.writeString(file, Integer.toString(now));
      failures = now;
    } catch (IOException e) {
      throw new BackupFailure("the file %s can't be written: %s".formatted(file, e), e);
    }
  }

  private static int read(Path file) {
    try {
      return Integer.parseInt(Files.readString(file));
    } catch (IOException | NumberFormatException none) {
      return 0;
    }
  }
}
