package io.setkeeper.backup.task;

import io.setkeeper.repository.BackupFailure;

/**
 * A failure after which the base backup stays, because its documents may be sound: memory, disk
 * space or the archived oplog are missing, mongod makes no progress, or a validation fails.
 */
public final class AbortedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public AbortedException(String message) {
    super(message);
  }

  public AbortedException(BackupFailure cause) {
    super(cause.getMessage(), cause);
  }
}
