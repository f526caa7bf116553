package io.setkeeper.standin.raft;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if this member is not the leader, or lost the leadership before an entry was known to be
 * committed.
 */
public final class RaftInterrupted extends RuntimeException {
  /** Creates the exception for an entry that was refused before it was appended. */
  public RaftInterrupted(String why) {
    super(why);
  }

  RaftInterrupted(@Nullable Throwable cause) {
    super(cause == null ? "interrupted" : String.valueOf(cause.getMessage()), cause);
  }
}
