package io.setkeeper.backup.task;

import io.setkeeper.repository.BackupFailure;

/**
 * A failure that is not caused by the files of a base backup: memory, disk space or the archived
 * oplog are missing, or mongod makes no progress. The base backup stays, and another one would not
 * help.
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
