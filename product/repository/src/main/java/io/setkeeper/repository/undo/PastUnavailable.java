package io.setkeeper.repository.undo;

/** The members no longer have the oplog or the old documents that an undo needs. */
public final class PastUnavailable extends RuntimeException {
  private static final long serialVersionUID = 1L;

  PastUnavailable(String message) {
    super(message);
  }
}
