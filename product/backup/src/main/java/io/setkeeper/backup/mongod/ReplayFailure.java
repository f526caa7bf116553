package io.setkeeper.backup.mongod;

/**
 * The cause of a failure in which mongod has opened the base backup, but has not applied the oplog.
 */
public final class ReplayFailure extends RuntimeException {
  ReplayFailure(RuntimeException cause) {
    super(cause.getMessage(), cause);
  }
}
