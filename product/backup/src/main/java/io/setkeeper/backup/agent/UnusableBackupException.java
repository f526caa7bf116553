package io.setkeeper.backup.agent;

import io.setkeeper.repository.FailureReason;

/** Thrown if mongod can't open a new base backup. */
final class UnusableBackupException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnusableBackupException(RuntimeException cause) {
    super(FailureReason.of(cause), cause);
  }
}
