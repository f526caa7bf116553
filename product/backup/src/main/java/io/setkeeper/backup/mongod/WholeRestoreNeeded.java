package io.setkeeper.backup.mongod;

/** The finding that the parts of a sharded cluster must be restored with all their collections. */
public final class WholeRestoreNeeded extends RuntimeException {
  private static final long serialVersionUID = 1L;

  WholeRestoreNeeded(String reason) {
    super(reason);
  }
}
