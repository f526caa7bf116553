package io.setkeeper.repository;

import io.setkeeper.mongodb.backup.BackupReport;
import org.jspecify.annotations.Nullable;

/** A failure that a person can understand: its message says what is wrong with what. */
public final class BackupFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  transient @Nullable RestoreFailure restore;

  public BackupFailure(String message) {
    super(message);
  }

  public BackupFailure(String message, Throwable cause) {
    super(message, cause);
  }

  BackupFailure(String message, RestoreFailure restore) {
    super(message);
    this.restore = restore;
  }

  /** A base backup has to wait for the replica set. */
  public static BackupFailure postponed(String cause) {
    return new BackupFailure(BackupReport.POSTPONED + cause);
  }
}
